// Warnings about faults that can never strike, or that change nothing when they do.
#include <algorithm>
#include <map>

#include "sim/scenario/downtime.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/warnings.hpp"

namespace sim {
namespace {

// What the warnings about one fault need to know of all others.
struct FaultOverview {
  const Scenario& scenario;
  const Downtimes& downtimes;
  Duration calm = Duration::forever();      // the first one with a fixed time
  Duration any_down = Duration::forever();  // from when any node can be down
  std::map<Member, Duration> named_down{};  // and those that faults name

  void note(const Fault& fault) {
    const Duration first = next_strike(fault.trigger, {});
    if (has_effect(fault.action, effect::kCalm) && std::holds_alternative<At>(fault.trigger))
      calm = std::min(calm, first);
    if (has_effect(fault.action, effect::kRemove) || !scenario.membership.empty()) any_down = {};
    if (!has_effect(fault.action, effect::kMayStop)) return;
    for (const Atom& atom : nodes_of(fault.action)) {
      Duration& down =
          atom.who == Atom::Who::member ? named_down.try_emplace(atom.member, first).first->second : any_down;
      down = std::min(down, first);
    }
  }
};

std::string restart_problem(const FaultOverview& all, const Target& who, Duration at) {
  const auto may_be_down = [&](const auto& named) { return named.second <= at && may_mean(who, named.first); };
  if (all.any_down <= at || std::ranges::any_of(all.named_down, may_be_down)) return "";
  return "this strikes nobody: no node that it means has crashed by " + show(at) + "; put the crash before it";
}

// All nodes that the fault would stop are down already, or paused if it pauses.
std::string stop_problem(const FaultOverview& all, const Target& who, Duration at, bool pauses) {
  std::string first;
  for (const Atom& atom : who) {
    const auto away =
        atom.who == Atom::Who::member ? all.downtimes.before_fault(atom.member, at, pauses) : std::nullopt;
    if (!away) return "";
    if (first.empty()) first = describe(*away, all.scenario.group.members[atom.member].name);
  }
  return "this strikes nobody: " + first + "; choose another node or another time";
}

std::string rolling_problem(const FaultOverview& all, const RollingRestart& restart, Duration lasts, Duration at) {
  const Scenario& scenario = all.scenario;
  std::int64_t nodes = 0;
  for (std::size_t i = 0; i < scenario.group.size(); ++i) {
    const auto member = static_cast<Member>(i);
    if (surely_means(restart.who, member) && !all.downtimes.at(member, at)) ++nodes;
  }
  const Duration least = (lasts + restart.wait) * std::max<std::int64_t>(0, nodes - 1) + lasts;
  if (at + least <= scenario.duration) return "";
  return "this is not finished when the run ends: it takes " + show(least) + " for " + std::to_string(nodes) +
         " nodes, and " + show(scenario.duration - at) + " are left; make the run longer, or 'for' and 'wait' shorter";
}

std::string partition_problem(const Scenario& scenario, const Partition& partition) {
  const auto whole = [&](const Target& group) {
    for (std::size_t i = 0; i < scenario.group.size(); ++i)
      if (!surely_means(group, static_cast<Member>(i))) return false;
    return true;
  };
  const Atom& first = partition.groups.front().front();
  const bool single = first.who == Atom::Who::member || first.who == Atom::Who::leader ||
                      first.who == Atom::Who::highest || first.who == Atom::Who::lowest || first.who == Atom::Who::it;
  if (single && partition.groups.size() == 1 && partition.groups.front().size() == 1 && scenario.group.size() > 2)
    return "this cuts all links, since a node in no group is alone; to cut one node off, use `isolate`";
  if (std::none_of(partition.groups.begin(), partition.groups.end(), whole)) return "";
  return "this cuts no link: one of its groups has all nodes; put each side into a group of its own";
}

// What is wrong with an action at a known time.
std::string problem_at(const FaultOverview& all, const Fault& fault, Duration at) {
  const FaultType& type = type_of(fault.action);
  const Target& who = nodes_of(fault.action);
  if (type.has(effect::kStart)) return restart_problem(all, who, at);
  if (type.has(effect::kStop | effect::kPause)) return stop_problem(all, who, at, type.has(effect::kPause));
  if (const auto* rolling = std::get_if<RollingRestart>(&fault.action))
    return rolling_problem(all, *rolling, fault.lasts.value_or(Duration{}), at);
  return "";
}

std::string after_calm(Duration calm, const Fault& fault) {
  if (std::holds_alternative<When>(fault.trigger) || calm >= next_strike(fault.trigger, {})) return "";
  return "this never strikes: no fault does after the calm at " + show(calm) + "; put it before";
}

// The fault's own record comes too late for itself.
std::string never_fires(const Scenario& scenario, const When& when) {
  When record = when;
  if (when.kind == core::Kind::fault) ++record.nth;
  return impossible_records(scenario, record);
}

void warn_of_fault(const FaultOverview& all, const Fault& fault, const yaml::Node& item, Problems& warnings) {
  const Scenario& scenario = all.scenario;
  const std::string name{name_of(fault.action)};
  const auto* when = std::get_if<When>(&fault.trigger);
  if (const std::string why = when != nullptr ? never_fires(scenario, *when) : ""; !why.empty())
    return warnings.add(value_in(item, "when"), "when: this fault never strikes: the trace does not get " +
                                                    std::string{name_of(when->kind)} + " record " +
                                                    std::to_string(when->nth) + " like that, since " + why);
  std::string why = after_calm(all.calm, fault);
  const auto* at = std::get_if<At>(&fault.trigger);
  if (why.empty() && at != nullptr) why = problem_at(all, fault, at->at);
  if (const auto* partition = std::get_if<Partition>(&fault.action); why.empty() && partition != nullptr)
    why = partition_problem(scenario, *partition);
  if (!why.empty()) warnings.add(value_in(item, name), name + ": " + why);
}

}  // namespace

void warn_of_faults(const DecodedFile& file, Problems& warnings) {
  FaultOverview all{file.scenario, file.downtimes};
  for (const Fault& fault : file.scenario.faults) all.note(fault);
  for (std::size_t i = 0; i < file.scenario.faults.size(); ++i)
    warn_of_fault(all, file.scenario.faults[i], *file.items.faults[i], warnings);
  if (file.scenario.messages.empty()) return;
  for (const yaml::Node& item : value_in(file.root, "messages").items)
    if (&value_in(item, "nth") == &item && &value_in(item, "event") == &item)
      warnings.add(item,
                   "messages: without `nth`, this means only the first such message; write 'nth: 1', or 'nth: all' for "
                   "each of them");
}

}  // namespace sim
