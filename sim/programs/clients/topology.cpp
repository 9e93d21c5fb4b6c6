#include "sim/programs/clients/topology.hpp"

#include <algorithm>
#include <cstddef>

#include "core/base/check.hpp"
#include "sim/scenario/format_test.hpp"

namespace tools {
namespace {

using Adjacent = std::vector<std::size_t>;

// Rows of equal length, about as many as columns; the last ones may be incomplete.
Adjacent in_grid(std::size_t node, std::size_t nodes) {
  std::size_t side = 1;
  while (side * side < nodes) ++side;
  Adjacent near;
  if (node + side < nodes) near.push_back(node + side);
  if (node >= side) near.push_back(node - side);
  if (node % side + 1 < side && node + 1 < nodes) near.push_back(node + 1);
  if (node % side > 0) near.push_back(node - 1);
  return near;
}

// The children of node i are i * width + 1 and the `width - 1` nodes after it. A tree of width 1 is a line.
Adjacent in_tree(std::size_t node, std::size_t nodes, std::size_t width) {
  Adjacent near;
  if (node > 0) near.push_back((node - 1) / width);
  for (std::size_t child = node * width + 1; child <= node * width + width && child < nodes; ++child)
    near.push_back(child);
  return near;
}

Adjacent all_others(std::size_t node, std::size_t nodes) {
  Adjacent near;
  for (std::size_t other = 0; other < nodes; ++other)
    if (other != node) near.push_back(other);
  return near;
}

Adjacent neighbours_of(std::size_t node, std::size_t nodes, std::string_view topology) {
  if (topology == "grid") return in_grid(node, nodes);
  if (topology == "total") return all_others(node, nodes);
  if (topology == "line") return in_tree(node, nodes, 1);
  const char last = topology.back();  // tree, tree2, tree3 ...
  return in_tree(node, nodes, last == 'e' ? 2 : static_cast<std::size_t>(last - '0'));
}

}  // namespace

Json neighbours(std::string_view topology, const std::vector<std::string>& node_names) {
  core::check(std::ranges::find(sim::format::kTopologies, topology) != sim::format::kTopologies.end(),
              "the topology is known");
  Json map = Json::object();
  for (std::size_t node = 0; node < node_names.size(); ++node) {
    Json& near = map[node_names[node]] = Json::array();
    for (const std::size_t other : neighbours_of(node, node_names.size(), topology)) near.push_back(node_names[other]);
  }
  return map;
}

}  // namespace tools
