// How many records of a kind a run can have at most, by the file alone.
#include <algorithm>
#include <array>

#include "sim/scenario/downtime.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/format.hpp"
#include "sim/scenario/invariants.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/program_leaders.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/scenario/warnings.hpp"

namespace sim {
namespace {

using core::Kind;

struct Limit {
  std::uint64_t most = UINT64_MAX;
  std::string why{};
};

Limit none_if(bool impossible, const std::string& why) {
  return impossible ? Limit{0, why} : Limit{};
}

bool any_change(const Scenario& scenario, MembershipChange::Kind kind) {
  return std::any_of(scenario.membership.begin(), scenario.membership.end(),
                     [=](const MembershipChange& change) { return change.kind == kind; });
}

std::uint64_t strikes(const Fault& fault, std::size_t nodes) {
  if (has_effect(fault.action, effect::kStopInTurn)) return nodes;
  const auto* every = std::get_if<Every>(&fault.trigger);
  return every == nullptr ? 1 : static_cast<std::uint64_t>((every->until - every->from).ns / every->every.ns) + 1;
}

Limit faults_limit(const Scenario& scenario, bool with_end) {
  std::uint64_t most = 0;
  for (const Fault& fault : scenario.faults)
    if (!with_end || fault.lasts) most += strikes(fault, scenario.group.size());
  return {most, "the faults of the file " + std::string{with_end ? "end" : "strike"} + " " + std::to_string(most) +
                    " times at most"};
}

// The applications submit events of their own, so there is no limit with them.
Limit submissions_limit(const Scenario& scenario) {
  if (scenario.dispatch || scenario.lights) return {};
  std::uint64_t most = scenario.events.size();
  for (const SubmitLoad& load : scenario.workload) most += submissions(load);
  return {most, "the workload submits " + std::to_string(most) + " events at most"};
}

Limit type_limit(const Scenario& scenario, const std::string& type) {
  if (type == "voters_changed")
    return none_if(scenario.membership.empty() && !any_fault(scenario, effect::kRemove),
                   "no node joins, leaves or is removed");
  if (type == "message") {
    const bool plain = std::any_of(scenario.workload.begin(), scenario.workload.end(),
                                   [](const SubmitLoad& load) { return load.kv_keys == 0; }) ||
                       std::any_of(scenario.events.begin(), scenario.events.end(),
                                   [](const PlannedEvent& event) { return event.kv.empty(); });
    return none_if(!plain, "the workload submits no plain events");
  }
  if (type.starts_with("kv."))
    return none_if(!uses_key_value(scenario), "the workload has no operations of the key-value store");
  if (type.starts_with("dispatch.")) return none_if(!scenario.dispatch, "the workload has no dispatch");
  if (type.starts_with("lights.")) return none_if(!scenario.lights, "the workload has no lights");
  return {};
}

Limit process_limit(const Scenario& scenario, Kind kind) {
  const bool leaves = any_change(scenario, MembershipChange::Kind::leave) || any_fault(scenario, effect::kRemove);
  if (kind == Kind::crash) return none_if(!any_fault(scenario, effect::kMayStop) && !leaves, "nothing crashes a node");
  if (kind == Kind::leave) return none_if(!leaves, "no node leaves or is removed");
  if (kind == Kind::pause || kind == Kind::resume)
    return none_if(!any_fault(scenario, effect::kPause), "no fault pauses a node");
  const bool ends = std::any_of(scenario.faults.begin(), scenario.faults.end(),
                                [](const Fault& fault) { return fault.lasts.has_value(); });
  const bool restarts = ends || any_fault(scenario, effect::kStart | effect::kCalm | effect::kStopInTurn);
  return none_if(!restarts && !any_change(scenario, MembershipChange::Kind::join), "nothing restarts a node");
}

bool contains(const auto& kinds, Kind kind) {
  return std::find(kinds.begin(), kinds.end(), kind) != kinds.end();
}

// What clients and programs say is in the traces of tests only. These have no records of votes and logs, and of events
// only if the test is about their order.
Limit program_limit(const Scenario& scenario, Kind kind) {
  constexpr std::array said{Kind::request, Kind::answer, Kind::log, Kind::call, Kind::loss};
  constexpr std::array events{Kind::submit, Kind::ack, Kind::reject, Kind::deliver, Kind::snapshot};
  constexpr std::array always{Kind::start, Kind::restart, Kind::crash, Kind::pause, Kind::resume,   Kind::send,
                              Kind::recv,  Kind::drop,    Kind::fault, Kind::heal,  Kind::violation};
  if (!node_traits(scenario).serve_requests && (kind == Kind::request || kind == Kind::answer))
    return none_if(!has_load_clients(scenario), "no load has clients");
  if (!node_traits(scenario).serve_requests)
    return none_if(contains(said, kind) && kind != Kind::log, "the nodes are no programs");
  if ((kind == Kind::role && may_tell_leaders(scenario)) || (kind == Kind::deliver && observes_deliveries(scenario)))
    return {};
  if ((kind == Kind::suspect || kind == Kind::trust) && may_tell_suspicions(scenario)) return {};
  if (kind == Kind::fate || (kind == Kind::submit && types_events(scenario))) return {};
  const bool possible =
      contains(always, kind) || contains(said, kind) || (judges_order(*scenario.test) && contains(events, kind));
  return none_if(!possible, "the nodes are programs");
}

Limit limit_of(const Scenario& scenario, const When& record) {
  const std::size_t nodes = scenario.group.size();
  if (const Limit limit = program_limit(scenario, record.kind); limit.most == 0) return limit;
  switch (record.kind) {
    case Kind::start:
      if (!scenario.membership.empty()) return {};
      return {record.node == core::kNobody ? nodes : 1, "each node starts once; later it restarts"};
    case Kind::crash:
      if (node_traits(scenario).are_processes) return {};  // a program can end by itself
      [[fallthrough]];
    case Kind::restart:
      if (scenario.servers && scenario.servers->restart_after) return {};
      [[fallthrough]];
    case Kind::pause:
    case Kind::resume:
    case Kind::leave:
      return process_limit(scenario, record.kind);
    case Kind::send:
    case Kind::recv:
    case Kind::drop:
    case Kind::suspect:
    case Kind::trust:
      return none_if(nodes == 1, "a single node has no peers");
    case Kind::submit:
    case Kind::ack:
    case Kind::reject:
      return node_traits(scenario).serve_requests ? Limit{} : submissions_limit(scenario);
    case Kind::fault:
    case Kind::heal:
      return faults_limit(scenario, record.kind == Kind::heal);
    case Kind::lie:
      return none_if(!has_liar(scenario) && !has_disk_fault(scenario, DiskFault::What::rollback),
                     "no fault makes a node a liar");
    case Kind::refused:
      return none_if(scenario.own_settings.empty(), "all nodes have the same settings");
    case Kind::dispatch:
      return none_if(!scenario.dispatch, "the workload has no dispatch");
    case Kind::light:
      return none_if(!scenario.lights, "the workload has no lights");
    default:
      return {};
  }
}

}  // namespace

std::string impossible_records(const Scenario& scenario, const When& record) {
  const Limit limit = limit_of(scenario, record);
  if (limit.most < record.nth) return limit.why;
  const Limit typed = node_traits(scenario).serve_requests ? Limit{} : type_limit(scenario, record.type);
  return typed.most < record.nth ? typed.why : "";
}

}  // namespace sim
