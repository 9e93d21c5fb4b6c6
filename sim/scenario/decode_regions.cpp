// network.regions: names that stand for some nodes.
#include <algorithm>

#include "sim/scenario/format_nodes.hpp"
#include "sim/scenario/parts.hpp"

namespace sim {
namespace {

// Or "".
std::string region_name_problem(const std::string& name, const Context& context) {
  const auto is_among = [&](const auto& words) { return std::ranges::count(format::texts_of(words), name) > 0; };
  if (context.members.contains(name)) return quoted(name) + " is the name of a node; choose another";
  if (is_among(format::kNodeWords) || is_among(format::kLeaderWords))
    return quoted(name) + " is a word with a meaning of its own; choose another";
  return name_problem(name);
}

}  // namespace

void decode_regions(const yaml::Node& map, Context& context) {
  Problems& problems = context.problems;
  if (!map.map())
    return problems.add(
        map, "regions: expected names and their nodes, as in {east: [n1, n2], west: n3}, not " + kind_in_words(map));
  Regions regions;
  std::map<Member, std::string> placed;
  for (std::size_t i = 0; i < map.keys.size(); ++i) {
    const std::string& name = map.keys[i].text;
    if (name.starts_with("x-")) continue;
    if (const std::string problem = region_name_problem(name, context); !problem.empty())
      problems.add(map.keys[i], "regions: " + problem);
    if (regions.contains(name)) problems.add(map.keys[i], "regions: " + quoted(name) + " is here twice; keep one");
    const Target nodes = decode_target(map.items[i], name, Allowed::fixed, context).value_or(Target{});
    for (const Atom& atom : nodes) {
      if (atom.who != Atom::Who::member)
        problems.add(map.items[i], name + ": a region lists its nodes by name");
      else if (const auto [other, is_new] = placed.try_emplace(atom.member, name); !is_new && other->second != name)
        problems.add(map.items[i], name + ": " + context.scenario.group.members[atom.member].name + " is in " +
                                       other->second + " already; a node is in one region at most");
    }
    regions.emplace(name, nodes);
  }
  context.scenario.regions = std::move(regions);
}

}  // namespace sim
