#include "sim/programs/clients/node_setup.hpp"

#include <algorithm>

#include "sim/programs/clients/topology.hpp"
#include "sim/scenario/workloads.hpp"

namespace tools {

Json NodeSetup::on_start(core::Member node) {
  ++nodes_[node].starts;
  nodes_[node].stage = Stage::init;
  return {{"type", "init"}, {"node_id", plan_.node_names[node]}, {"node_ids", plan_.node_names}};
}

NodeSetup::Next NodeSetup::on_answer(core::Member member, std::size_t start, const Json& answer) {
  Node& node = nodes_[member];
  if (start != node.starts) return {};
  const std::string expected = node.stage == Stage::init ? "init_ok" : "topology_ok";
  if (answer.value("type", Json()) != expected) {
    node.stage = Stage::failed;
    return {nullptr, "it should be " + expected};
  }
  if (node.stage == Stage::init && sim::workload_named(plan_.workload).request("topology") != nullptr) {
    node.stage = Stage::topology;
    return {{{"type", "topology"}, {"topology", neighbours(plan_.topology, plan_.node_names)}}, {}};
  }
  node.stage = Stage::ready;
  return {};
}

std::string NodeSetup::on_timeout(core::Member member, std::size_t start) {
  Node& node = nodes_[member];
  if (start != node.starts || !waits(member)) return {};
  const bool init = node.stage == Stage::init;
  node.stage = Stage::failed;
  return init ? "init" : "topology";
}

void NodeSetup::on_end(core::Member member) {
  if (waits(member)) nodes_[member].stage = Stage::failed;
}

bool NodeSetup::complete() const {
  return std::all_of(nodes_.begin(), nodes_.end(),
                     [](const Node& node) { return node.stage == Stage::ready || node.stage == Stage::failed; });
}

}  // namespace tools
