// Warnings about the workload: what is never submitted, and changes of the membership without an effect.
#include <algorithm>
#include <set>

#include "sim/scenario/downtime.hpp"
#include "sim/scenario/suggest.hpp"
#include "sim/scenario/warnings.hpp"

namespace sim {
namespace {

using ChangeKind = MembershipChange::Kind;

const std::string& name_in(const Scenario& scenario, Member member) {
  return scenario.group.members[member].name;
}

std::string too_late(Duration start) {
  return "it starts at " + show(start) + ", which is too late; give an earlier 'start' or a longer duration";
}

// The nodes at which the load submits, if the file alone tells.
std::vector<Member> senders_in(const Scenario& scenario, const Target& from) {
  std::vector<Member> senders;
  for (std::size_t i = 0; i < scenario.group.size(); ++i)
    if (surely_means(from, static_cast<Member>(i))) senders.push_back(static_cast<Member>(i));
  const bool known = std::all_of(from.begin(), from.end(), [](const Atom& atom) {
    return atom.who == Atom::Who::member || atom.who == Atom::Who::all;
  });
  return known ? senders : std::vector<Member>{};
}

void warn_of_load(const DecodedFile& file, const SubmitLoad& load, const yaml::Node& item, Problems& warnings) {
  const Scenario& scenario = file.scenario;
  if (load.start >= load.stop)
    return warnings.add(value_in(item, "submit"), "submit: this load submits nothing: " + too_late(load.start));
  const std::vector<Member> senders = senders_in(scenario, load.from);
  const auto is_away = [&](Member member) {
    const auto away = file.downtimes.at(member, load.start);
    return away && away->to >= load.stop;
  };
  if (!senders.empty() && std::all_of(senders.begin(), senders.end(), is_away)) {
    const Member first = senders.front();
    warnings.add(value_in(item, "from"), "from: this load submits nothing: " +
                                             describe(*file.downtimes.at(first, load.start), name_in(scenario, first)) +
                                             (senders.size() > 1 ? ", and so on" : "") +
                                             "; choose another node or another time");
  }
  if (load.chain > 1 && senders.size() == 1)
    warnings.add(value_in(item, "chain"),
                 "chain: the events of a chain are submitted at different nodes, and this load has only " +
                     name_in(scenario, senders.front()) + "; name more nodes in 'from'");
}

void warn_of_event(const DecodedFile& file, const PlannedEvent& event, const yaml::Node& item, Problems& warnings) {
  const Scenario& scenario = file.scenario;
  const auto away = file.downtimes.at(event.from, event.at);
  if (!away || !event.request.empty()) return;  // a request waits until its node runs
  warnings.add(value_in(item, "from"), "from: " + quoted(event.name) +
                                           " is never submitted: " + describe(*away, name_in(scenario, event.from)) +
                                           "; choose another node, or another time than " + show(event.at));
}

// The change of the same node before this one.
const MembershipChange* change_before(const Scenario& scenario, const MembershipChange& change, Member member) {
  const MembershipChange* last = nullptr;
  for (const MembershipChange& other : scenario.membership)
    if (other.at < change.at && may_mean(other.who, member) && (last == nullptr || other.at >= last->at)) last = &other;
  return last;
}

void warn_of_causes(const DecodedFile& file, Problems& warnings) {
  std::set<std::pair<Duration, std::size_t>> by_time;
  for (const PlannedEvent& event : file.scenario.events) by_time.emplace(event.at, by_time.size());
  std::set<std::string> submitted;
  for (const auto& [at, i] : by_time) {
    const yaml::Node& request = value_in(*file.items.events[i], "request");
    const yaml::Node& causes = value_in(request, "depends_on");
    for (const yaml::Node& cause : causes.items)
      if (causes.list() && !submitted.contains(cause.text))
        warnings.add(cause, "depends_on: no earlier request submits " + quoted(cause.text) + ", so it is left out");
    submitted.insert(value_in(request, "event").text);
  }
}

void warn_of_change(const DecodedFile& file, const MembershipChange& change, const yaml::Node& item,
                    Problems& warnings) {
  const Scenario& scenario = file.scenario;
  const bool joins = change.kind == ChangeKind::join;
  const std::string key = joins ? "join" : "leave";
  for (const Atom& atom : change.who) {
    if (atom.who != Atom::Who::member) continue;
    const std::string& name = name_in(scenario, atom.member);
    const MembershipChange* before = change_before(scenario, change, atom.member);
    const auto away = joins ? std::nullopt : file.downtimes.at(atom.member, change.at);
    if (before != nullptr && before->kind == change.kind && surely_means(before->who, atom.member))
      warnings.add(value_in(item, key), key + ": this has no effect: " + name + (joins ? " joins at " : " leaves at ") +
                                            show(before->at) + " already");
    else if (away)
      warnings.add(value_in(item, key), key + ": this has no effect: " + describe(*away, name) +
                                            ", and only a running node can ask to leave");
  }
}

void warn_of_dispatch(const DecodedFile& file, Problems& warnings) {
  const Scenario& scenario = file.scenario;
  if (!scenario.dispatch || scenario.dispatch->start < scenario.dispatch->stop) return;
  for (const yaml::Node& item : value_in(file.root, "workload").items)
    if (const yaml::Node& dispatch = value_in(item, "dispatch"); &dispatch != &item)
      warnings.add(dispatch, "dispatch: no car reports a crash: " + too_late(scenario.dispatch->start));
}

}  // namespace

void warn_of_workload(const DecodedFile& file, Problems& warnings) {
  const Scenario& scenario = file.scenario;
  const auto each = [&](const auto& list, const auto& items, auto warn) {
    for (std::size_t i = 0; i < list.size(); ++i) warn(file, list[i], *items[i], warnings);
  };
  each(scenario.workload, file.items.loads, warn_of_load);
  each(scenario.events, file.items.events, warn_of_event);
  each(scenario.membership, file.items.membership, warn_of_change);
  warn_of_dispatch(file, warnings);
  if (scenario.test && judges_order(*scenario.test)) warn_of_causes(file, warnings);
}

}  // namespace sim
