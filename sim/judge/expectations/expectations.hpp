// Evaluates the `expect` part of a scenario at the end of a run. An expectation about something that did not happen
// fails.
#pragma once

#include <array>
#include <map>
#include <string>
#include <vector>

#include "sim/judge/deadlines/liveness.hpp"
#include "sim/judge/expectations/ack_times.hpp"
#include "sim/judge/expectations/availability.hpp"
#include "sim/judge/expectations/detector.hpp"
#include "sim/judge/expectations/expected_leaders.hpp"
#include "sim/judge/expectations/silences.hpp"
#include "sim/judge/facts/connectivity.hpp"
#include "sim/judge/facts/history.hpp"
#include "sim/judge/facts/leader_overlaps.hpp"
#include "sim/judge/facts/leadership.hpp"
#include "sim/judge/safety/dispatch.hpp"
#include "sim/judge/verdict/findings.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

using KindCounts = std::array<std::uint64_t, core::kKinds>;
using SentCounts = std::map<std::string, std::uint64_t>;  // by type of message

// Everything that is known at the end of a run.
struct RunFacts {
  const Scenario& scenario;
  const Findings& findings;
  const Electorate& electorate;
  const Connectivity& connectivity;
  const Leadership& leadership;
  const History& history;
  const LivenessChecker& liveness;
  const DispatchChecker& dispatch;
  const LeaderTimes& leader_times;
  const AckTimes& ack_times;
  const Availability& availability;
  const DetectorMeter& detector;
  const Silences& silences;
  const SentCounts& sent;
  const KindCounts& counts;
  const Names& names;
  const std::vector<core::EventId>& planned;  // the ids of Scenario::events; null: not accepted
  core::Instant end;
  const LeaderOverlaps& overlaps;
};

bool counts_types_of_message(const Expect& expect);  // it needs RunFacts::sent

Expectation expected_violations(const std::vector<std::string>& names, const Findings& findings);

// The expectations that the scenario contains, and last whether its faults have struck.
std::vector<Expectation> evaluate(const RunFacts& run, const std::vector<std::string>& fault_problems);

}  // namespace sim
