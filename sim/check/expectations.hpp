// Evaluates the `expect` part of a scenario at the end of a run. An expectation about something that did not happen
// fails.
#pragma once

#include <array>
#include <map>
#include <string>
#include <vector>

#include "sim/check/ack_times.hpp"
#include "sim/check/availability.hpp"
#include "sim/check/connectivity.hpp"
#include "sim/check/detector.hpp"
#include "sim/check/dispatch.hpp"
#include "sim/check/expected_leaders.hpp"
#include "sim/check/findings.hpp"
#include "sim/check/history.hpp"
#include "sim/check/leader_overlaps.hpp"
#include "sim/check/leadership.hpp"
#include "sim/check/liveness.hpp"
#include "sim/check/names.hpp"
#include "sim/check/silences.hpp"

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
