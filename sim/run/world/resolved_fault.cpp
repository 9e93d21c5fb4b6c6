#include "sim/run/world/resolved_fault.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <utility>
#include "sim/scenario/faults.hpp"

namespace sim {
namespace {

Members all_members(std::size_t size) {
  Members all(size);
  std::iota(all.begin(), all.end(), Member{0});
  return all;
}

Members merged(Members a, const Members& b) {
  a.insert(a.end(), b.begin(), b.end());
  std::sort(a.begin(), a.end());
  a.erase(std::unique(a.begin(), a.end()), a.end());
  return a;
}

Members without(Members a, const Members& b) {
  std::erase_if(a, [&](Member member) { return std::binary_search(b.begin(), b.end(), member); });
  return a;
}

// A member listed in several groups stays in the first.
Partition explicit_partition(const std::vector<Members>& groups) {
  Partition partition;
  Members placed;
  for (const Members& all : groups) {
    const Members group = without(all, placed);
    placed = merged(std::move(placed), group);
    if (!group.empty()) partition.groups.push_back(named(group));
  }
  return partition;
}

// One cut for all members that miss the same peers. REQUIRES: every closed link is closed in both directions.
std::vector<Action> explicit_cuts(const Links& links) {
  std::map<Member, Members> missing;
  for (const core::Link& link : links) missing[link.from].push_back(link.to);
  std::map<Members, Members> alike;
  for (const auto& [member, others] : missing) alike[others].push_back(member);
  std::vector<Action> cuts;
  Members done;
  for (const auto& [missed, members] : alike) {
    const Members others = without(missed, done);
    if (!others.empty()) cuts.emplace_back(Cut{named(members), named(others), true});
    done = merged(std::move(done), members);
  }
  return cuts;
}

std::vector<Action> explicit_shape(Shape shape, const Members& order, const Links& closed) {
  const bool parts = shape == Shape::one || shape == Shape::halves;
  if (!parts && !closed.empty()) return explicit_cuts(closed);
  const auto first = shape == Shape::one ? 1 : static_cast<std::ptrdiff_t>(parts ? order.size() / 2 : 0);
  Members a(order.begin(), order.begin() + first), b(order.begin() + first, order.end());
  std::sort(a.begin(), a.end());
  std::sort(b.begin(), b.end());
  return {explicit_partition({a, b})};
}

// A fault strikes only nodes in a state in which it makes a difference.
bool can_strike(const FaultType& type, ProcessState state) {
  if (type.has(effect::kStart)) return state == ProcessState::down;
  if (type.has(effect::kPause)) return state == ProcessState::up;
  return !type.has(effect::kNeedsProcess) || state != ProcessState::down;
}

// Resolves the targets of each kind of action.
struct Resolver {
  TargetResolver& targets;
  const FaultType& type;

  ResolvedFault on_nodes(auto action) const {
    Members found = targets.find(action.who);
    std::erase_if(found, [&](Member member) { return !can_strike(type, targets.state(member)); });
    action.who = named(found);
    return {std::move(found), {}, {std::move(action)}};
  }
  // A link has two different ends. Without them the fault finds no target.
  ResolvedFault links_of(auto action) const {
    const Members senders = targets.find(action.from), receivers = targets.find(action.to);
    Links links = links_between(senders, receivers, action.both);
    if (links.empty()) return {};
    action.from = named(senders), action.to = named(receivers);
    return {merged(senders, receivers), std::move(links), {std::move(action)}, senders, receivers};
  }

  ResolvedFault operator()(const auto& action) const {
    if constexpr (requires { action.who; })
      return on_nodes(action);
    else
      return links_of(action);
  }
  ResolvedFault operator()(const Isolate& isolate) const {
    ResolvedFault out = on_nodes(isolate);
    out.links = closed_by_isolating(targets.size(), out.members);
    return out;
  }
  ResolvedFault operator()(const Partition& partition) const {
    std::vector<Members> groups;
    Members all;
    for (const Target& group : partition.groups) {
      groups.push_back(targets.find(group));
      if (groups.back().empty()) return {};
      all = merged(std::move(all), groups.back());
    }
    return {std::move(all), closed_by_groups(targets.size(), groups), {explicit_partition(groups)}};
  }
  ResolvedFault operator()(const ShapedPartition& partition) const {
    const Members& order = targets.shuffled();
    Links closed = closed_by_shape(partition.shape, order);
    std::vector<Action> parts = explicit_shape(partition.shape, order, closed);
    return {all_members(targets.size()), std::move(closed), std::move(parts)};
  }
  ResolvedFault operator()(const HealAll& heal) const { return {all_members(targets.size()), {}, {heal}}; }
};

}  // namespace

Target named(const Members& members) {
  Target target;
  for (const Member member : members) target.push_back({.who = Atom::Who::member, .member = member});
  return target;
}

ResolvedFault resolve(const Action& action, TargetResolver& targets) {
  return std::visit(Resolver{targets, type_of(action)}, action);
}

}  // namespace sim
