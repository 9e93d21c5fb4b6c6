// Warnings about expectations that no run of the scenario can meet.
#include <algorithm>
#include <array>

#include "sim/scenario/downtime.hpp"
#include "sim/scenario/invariants.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/scenario/warnings.hpp"

namespace sim {
namespace {

// A node waits for `answer_timeout` before it starts the first election, and its clock is at most a fifth too fast.
Duration first_leader_after(const Scenario& scenario) {
  return scenario.group.timing.answer_timeout / 5 * 4;
}

// When the first event is submitted; forever(): none is. Applications submit events of their own.
Duration first_submission(const DecodedFile& file) {
  const Scenario& scenario = file.scenario;
  if (scenario.dispatch || scenario.lights) return {};
  Duration first = has_clients(scenario) && scenario.events.empty() ? scenario.test->start : Duration::forever();
  for (const SubmitLoad& load : scenario.workload)
    if (load.start < load.stop) first = std::min(first, load.start);
  for (const PlannedEvent& event : scenario.events)
    if (!file.downtimes.at(event.from, event.at)) first = std::min(first, event.at);
  return first;
}

// The node has not run for so long before this moment that nobody follows it any more.
std::string long_away(const DecodedFile& file, const Expect::FinalLeader& leader, Duration at) {
  const Scenario& scenario = file.scenario;
  if (leader.who != Expect::FinalLeader::Who::member) return "";
  const auto away = file.downtimes.at(leader.member, at);
  if (!away || away->from + scenario.expect.settle > at) return "";
  return describe(*away, scenario.group.members[leader.member].name);
}

void warn_of_leaders(const DecodedFile& file, const yaml::Node& expect, Problems& warnings) {
  const Scenario& scenario = file.scenario;
  const Duration earliest = first_leader_after(scenario);
  const std::string wait = "a group elects its first leader `answer_timeout` (" +
                           show(scenario.group.timing.answer_timeout) + ") after it starts";
  if (scenario.expect.leader_within && *scenario.expect.leader_within < earliest)
    warnings.add(value_in(expect, "leader_within"),
                 "leader_within: " + show(*scenario.expect.leader_within) + " cannot be met: " + wait);
  const yaml::Node& times = value_in(expect, "leader_at");
  for (const Expect::LeaderAt& wanted : scenario.expect.leader_at) {
    std::string why = long_away(file, wanted.leader, wanted.at);
    if (wanted.at < earliest && wanted.leader.who != Expect::FinalLeader::Who::none) why = wait;
    if (!why.empty()) warnings.add(times, "leader_at: this cannot be met at " + show(wanted.at) + ": " + why);
  }
  if (!scenario.expect.final_leader) return;
  if (const std::string why = long_away(file, *scenario.expect.final_leader, scenario.duration); !why.empty())
    warnings.add(value_in(expect, "final_leader"), "final_leader: this cannot be met: " + why);
}

void warn_of_deliveries(const DecodedFile& file, const yaml::Node& expect, Problems& warnings) {
  const Scenario& scenario = file.scenario;
  const Duration first = first_submission(file);
  const core::Timing& timing = scenario.group.timing;
  const Duration grace = timing.election_timeout + timing.hold_timeout;
  const bool nothing = first == Duration::forever();
  const bool is_too_late = nothing || (!scenario.expect.overtime && first + grace > scenario.duration);
  if (scenario.expect.delivered_all && !observes_deliveries(scenario) && is_too_late)
    warnings.add(value_in(expect, "delivered"),
                 "delivered: this cannot be met: " +
                     (nothing ? std::string{"nothing is submitted"}
                              : "it asks for events that are submitted at least " + show(grace) +
                                    " (election_timeout + hold_timeout) before the end, and the first one comes at " +
                                    show(first) + "; make the run longer"));
  if (scenario.expect.acked_within && nothing)
    warnings.add(value_in(expect, "acked_within"), "acked_within: this cannot be met: nothing is submitted");
  if (!scenario.expect.completed_all) return;
  if (!scenario.dispatch)
    warnings.add(value_in(expect, "completed"), "completed: this cannot be met: the workload has no dispatch");
  else if (scenario.dispatch->start + scenario.expect.settle > scenario.duration)
    warnings.add(value_in(expect, "completed"),
                 "completed: this cannot be met: it asks for crashes that are acknowledged `settle` (" +
                     show(scenario.expect.settle) + ") before the end, and the first one is reported later");
}

void warn_of_counts(const Scenario& scenario, const yaml::Node& expect, Problems& warnings) {
  const auto warn = [&](std::string_view list, const Expect::Count& one, const std::string& why) {
    const std::string name = one.name();
    warnings.add(value_in(value_in(expect, list), name),
                 std::string{list} + ": " + std::to_string(one.count) + " " + name + " cannot be met: " + why);
  };
  for (const auto& [kind, least, type] : scenario.expect.at_least)
    if (const std::string why = impossible_records(scenario, {.kind = kind, .nth = least, .plus = {}}); !why.empty())
      warn("at_least", {kind, least, type}, why);
  const auto founders =
      static_cast<std::uint64_t>(std::count_if(scenario.group.members.begin(), scenario.group.members.end(),
                                               [](const core::MemberInfo& member) { return member.founder; }));
  for (const auto& [kind, most, type] : scenario.expect.at_most)
    if (kind == core::Kind::start && most < founders) warn("at_most", {kind, most}, "each node starts");
}

// Why nothing in the run can concern the invariant; "": something can.
std::string not_judged(const Scenario& scenario, const std::string& name) {
  const Rule& rule = rule_named(name);
  if (rule.is_judged(judged::kWhenSettled) && scenario.duration <= scenario.expect.settle)
    return "it is judged `settle` (" + show(scenario.expect.settle) +
           ") after the last disturbance, and the run lasts " + show(scenario.duration);
  // A node on an old copy of its disk contradicts itself.
  if (name == name_of(Invariant::honesty) && has_disk_fault(scenario, DiskFault::What::rollback)) return "";
  return rule.applies_to(scenario) ? "" : std::string{rule.need.lack};
}

void warn_of_invariants(const Scenario& scenario, const yaml::Node& expect, Problems& warnings) {
  for (const auto& [key, names] :
       {std::pair{"invariants", &scenario.expect.invariants}, std::pair{"violations", &scenario.expect.violations}})
    for (std::size_t i = 0; i < names->size(); ++i)
      if (const std::string why = not_judged(scenario, (*names)[i]); !why.empty())
        warnings.add(value_in(expect, key).items.at(i),
                     std::string{key} + ": " + (*names)[i] + " is never judged: " + why);
}

}  // namespace

void warn_of_expectations(const DecodedFile& file, Problems& warnings) {
  const yaml::Node& expect = value_in(file.root, "expect");
  if (&expect == &file.root) return;
  warn_of_leaders(file, expect, warnings);
  warn_of_deliveries(file, expect, warnings);
  warn_of_counts(file.scenario, expect, warnings);
  warn_of_invariants(file.scenario, expect, warnings);
}

}  // namespace sim
