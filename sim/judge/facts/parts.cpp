#include "sim/judge/facts/parts.hpp"

#include <algorithm>

#include "sim/scenario/servers.hpp"

namespace sim {
namespace {

Links silent_links(const BitSet& nodes, const GroupFacts& run) {
  Links silent;
  if (run.conditions.links_alike() && !run.conditions.loses_all({0, 0})) return silent;
  nodes.each([&](std::size_t from) {
    nodes.each([&](std::size_t to) {
      const core::Link link{static_cast<Member>(from), static_cast<Member>(to)};
      if (from != to && run.connectivity.open(link) && run.conditions.loses_all(link)) silent.push_back(link);
    });
  });
  return silent;
}

// Follows the links from the first of the nodes that are `left`.
GroupPart part_from(const BitSet& left, const BitSet& nodes, const auto& carries) {
  std::vector<std::size_t> found;
  left.any([&](std::size_t first) { return found.push_back(first), true; });
  GroupPart part;
  part.members.insert(found.front());
  for (std::size_t i = 0; i < found.size(); ++i)
    left.minus(part.members).each([&](std::size_t next) {
      if (!carries(found[i], next) || !carries(next, found[i])) return;
      part.members.insert(next);
      found.push_back(next);
    });
  part.is_side = !part.members.any([&](std::size_t member) {
    return nodes.any([&](std::size_t other) {
      const bool is_own = part.members.has(other);
      return other != member && (carries(member, other) != is_own || carries(other, member) != is_own);
    });
  });
  return part;
}

}  // namespace

Division divide(const BitSet& nodes, const GroupFacts& run) {
  Division division{.parts = {}, .silent = silent_links(nodes, run)};
  const auto carries = [&](std::size_t from, std::size_t to) {
    const core::Link link{static_cast<Member>(from), static_cast<Member>(to)};
    return run.connectivity.open(link) && !std::ranges::binary_search(division.silent, link);
  };
  const bool is_whole = run.connectivity.all_open() && division.silent.empty();
  for (BitSet left = nodes; left.count() > 0;) {
    GroupPart part = is_whole ? GroupPart{.members = left} : part_from(left, nodes, carries);
    left = left.minus(part.members);
    part.members = part.members.minus(run.removed);
    part.has_quorum = run.electorate.is_quorum(part.members);
    if (part.members.count() > 0) division.parts.push_back(std::move(part));
  }
  return division;
}

std::vector<GroupPart> asked_parts(const GroupFacts& run) {
  std::vector<GroupPart> parts = divide(run.connectivity.live_nodes(), run).parts;
  if (std::ranges::any_of(parts, &GroupPart::has_quorum))
    std::erase_if(parts, [](const GroupPart& part) { return !part.has_quorum; });
  return parts;
}

bool is_expected_among(const BitSet& reporters, Member node, const Scenario& scenario) {
  return reporters.has(node) ||
         reporters.any([&](std::size_t other) { return run_the_same(scenario, node, static_cast<Member>(other)); });
}

}  // namespace sim
