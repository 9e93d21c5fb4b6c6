// Removes nodes from scenarios: the remaining ones get new numbers everywhere.
#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "sim/scenario/node_traits.hpp"
#include "sim/search/shrinking/shrink_edit.hpp"

namespace sim {
namespace {

using Become = std::vector<Member>;

Target renumbered(const Target& target, const Become& become, std::size_t nodes) {
  Target out;
  std::set<Member> named;
  for (Atom atom : target) {
    if (atom.who == Atom::Who::member) atom.member = become[atom.member];
    if (atom.who == Atom::Who::member && (atom.member == core::kNobody || !named.insert(atom.member).second)) continue;
    atom.count = std::min(atom.count, static_cast<std::uint32_t>(nodes));
    out.push_back(atom);
  }
  return out;
}

// Replaces the members in a fault's action. False: it has no target any more.
struct Renumber {
  const Become& become;
  std::size_t nodes;

  bool target(Target& who) const {
    who = renumbered(who, become, nodes);
    return !who.empty();
  }
  bool ends(Target& from, Target& to) const {
    const auto sole = [](const Target& who) { return who.size() == 1 ? who[0].member : core::kNobody; };
    if (!target(from) || !target(to)) return false;
    return sole(from) == core::kNobody || sole(from) != sole(to);
  }
  // False: it waits for a record of a node that is gone.
  bool trigger(Trigger& trigger) const {
    auto* when = std::get_if<When>(&trigger);
    if (when == nullptr || when->node == core::kNobody) return true;
    return (when->node = become[when->node]) != core::kNobody;
  }
  bool operator()(Partition& partition) const {
    std::set<Member> seen;
    for (Target& group : partition.groups) {
      target(group);
      std::erase_if(
          group, [&](const Atom& atom) { return atom.who == Atom::Who::member && !seen.insert(atom.member).second; });
    }
    std::erase_if(partition.groups, [](const Target& group) { return group.empty(); });
    return !partition.groups.empty();
  }
  bool operator()(auto& action) const {
    if constexpr (requires { action.who; }) return target(action.who);
    if constexpr (requires { action.from; }) return ends(action.from, action.to);
    return true;
  }
};

// If two links become one, messages keep the fates that they had on the first of the two.
std::vector<MessageFate> renumbered(const std::vector<MessageFate>& fates, const Become& become) {
  std::vector<MessageFate> out;
  std::map<std::tuple<core::Link, std::optional<core::MessageType>, std::string, std::uint64_t>, core::Link> owners;
  for (MessageFate fate : fates) {
    const core::Link old = fate.link;
    fate.link = {become[old.from], become[old.to]};
    if (fate.link.from == core::kNobody || fate.link.to == core::kNobody || fate.link.from == fate.link.to) continue;
    const auto [owner, fresh] = owners.try_emplace({fate.link, fate.type, fate.called, fate.nth}, old);
    if (owner->second == old) out.push_back(fate);
  }
  return out;
}

// If two nodes become one, it stays in the first of their regions.
Regions renumbered(const Regions& regions, const Become& become) {
  Regions out;
  std::set<Member> placed;
  for (const auto& [name, nodes] : regions)
    for (const Atom& atom : nodes)
      if (const Member member = become[atom.member]; member != core::kNobody && placed.insert(member).second)
        out[name].push_back({.member = member});
  return out;
}

// What there is of each member, for those that are left. If several members become one, the first of them remains.
template <class T>
std::vector<T> survivors(const std::vector<T>& members, const Become& become) {
  std::vector<std::pair<Member, std::size_t>> left;
  for (std::size_t i = 0; i < members.size(); ++i)
    if (become[i] != core::kNobody) left.emplace_back(become[i], i);
  std::sort(left.begin(), left.end());
  std::vector<T> out;
  for (std::size_t i = 0; i < left.size(); ++i)
    if (i == 0 || left[i].first != left[i - 1].first) out.push_back(members[left[i].second]);
  return out;
}

Parts events_of_nobody(const Scenario& scenario) {
  Parts parts;
  for (const Part& part : parts_of(scenario, PartKind::event))
    if (scenario.events[part.index].from == core::kNobody) parts.push_back(part);
  return parts;
}

// False: an expectation about a node that is gone means nothing any more.
bool renumbered(Expect::FinalLeader& wanted, const Become& become) {
  if (wanted.who != Expect::FinalLeader::Who::member) return true;
  return (wanted.member = become[wanted.member]) != core::kNobody;
}

void renumber_leaders(Expect& expect, const Become& become) {
  if (expect.final_leader && !renumbered(*expect.final_leader, become)) expect.final_leader.reset();
  std::erase_if(expect.leader_at, [&](Expect::LeaderAt& wanted) { return !renumbered(wanted.leader, become); });
}

// Programs rely on such names: on n0 as a hub, or on the number as an index.
bool counts_without_gaps(const std::vector<core::MemberInfo>& members) {
  const std::string& first = members.front().name;
  if (!first.ends_with('0') && !first.ends_with('1')) return false;
  const std::size_t from = first.ends_with('1') ? 1 : 0;
  for (std::size_t i = 0; i < members.size(); ++i)
    if (members[i].name != first.substr(0, first.size() - 1) + std::to_string(from + i)) return false;
  return true;
}

Scenario with_first_names(const Scenario& given, Scenario smaller) {
  if (!node_traits(given).are_processes || !counts_without_gaps(given.group.members)) return smaller;
  std::copy_n(given.group.members.begin(), smaller.group.size(), smaller.group.members.begin());
  return smaller;
}

}  // namespace

Scenario renumbered(const Scenario& scenario, const Become& become) {
  Scenario out = scenario;
  out.group.members = survivors(scenario.group.members, become);
  const Renumber renumber{become, out.group.size()};
  std::erase_if(out.faults,
                [&](Fault& fault) { return !renumber.trigger(fault.trigger) || !std::visit(renumber, fault.action); });
  std::erase_if(out.workload, [&](SubmitLoad& load) { return !renumber.target(load.from); });
  std::erase_if(out.membership, [&](MembershipChange& change) { return !renumber.target(change.who); });
  std::erase_if(out.links, [&](LinkOverride& link) { return !renumber.ends(link.from, link.to); });
  for (PlannedEvent& event : out.events)
    if (!event.role) event.from = become[event.from];
  out = without(out, events_of_nobody(out));
  out.messages = renumbered(out.messages, become);
  out.regions = renumbered(out.regions, become);
  out.own_settings.clear();
  for (const auto& [member, own] : scenario.own_settings)
    if (become[member] != core::kNobody) out.own_settings.emplace(become[member], own);
  renumber_leaders(out.expect, become);
  if (scenario.test && scenario.test->program.size() > 1) out.test->program = survivors(scenario.test->program, become);
  if (out.test && out.test->threads.node != core::kNobody) out.test->threads.node = become[out.test->threads.node];
  return out;
}

Scenario without_nodes(const Scenario& scenario, const std::vector<Member>& nodes) {
  Become become(scenario.group.size());
  Member next = 0;
  for (std::size_t i = 0; i < become.size(); ++i) {
    const bool gone = std::find(nodes.begin(), nodes.end(), static_cast<Member>(i)) != nodes.end();
    become[i] = gone ? core::kNobody : next++;
  }
  return with_first_names(scenario, renumbered(scenario, become));
}

Scenario merged(const Scenario& scenario, Member from, Member to) {
  Become become(scenario.group.size());
  Member next = 0;
  for (std::size_t i = 0; i < become.size(); ++i)
    if (i != from) become[i] = next++;
  become[from] = become[to];
  Scenario out = renumbered(scenario, become);
  out.group.members[become[to]] = scenario.group.members[to];
  return with_first_names(scenario, std::move(out));
}

}  // namespace sim
