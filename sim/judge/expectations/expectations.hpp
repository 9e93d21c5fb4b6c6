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
#include "sim/judge/expectations/counts.hpp"
#include "sim/judge/expectations/detector.hpp"
#include "sim/judge/expectations/expected_leaders.hpp"
#include "sim/judge/expectations/silences.hpp"
#include "sim/judge/facts/group_facts.hpp"
#include "sim/judge/safety/dispatch.hpp"
#include "sim/judge/verdict/findings.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

// What is measured in a run for its expectations and figures.
struct Measured {
  // REQUIRES: both outlive it.
  Measured(const GroupFacts& run, const ProgressChecker& progress)
      : detector{run}, leader_times{run}, ack_times{run, progress}, availability{run}, silences{run} {}

  DetectorMeter detector;
  LeaderTimes leader_times;
  AckTimes ack_times;
  Availability availability;
  Silences silences;
  SentCounts sent;
  // Those of `submit`, `ack` and `reject` are of the requests of clients, and of the events that are no copy of one.
  KindCounts counts{};
  core::Instant end;
};

// Everything that is known at the end of a run.
struct EndedRun {
  const GroupFacts& facts;
  const Measured& measured;
  const Findings& findings;
  const LivenessChecker& liveness;
  const DispatchChecker& dispatch;
  const Names& names;
  const std::vector<core::EventId>& planned;  // the ids of Scenario::events; null: not accepted
};

Expectation expected_violations(const std::vector<std::string>& names, const Findings& findings);

// The expectations that the scenario contains, and last whether its faults have struck.
std::vector<Expectation> evaluate(const EndedRun& run, const std::vector<std::string>& fault_problems);

}  // namespace sim
