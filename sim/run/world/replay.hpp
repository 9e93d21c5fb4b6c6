// Runs one scenario with one seed in virtual time.
#pragma once

#include <span>
#include <string>

#include "core/trace/record.hpp"
#include "sim/judge/verdict/undecided.hpp"
#include "sim/run/record/outcome.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

struct DecisionLog;

// How those who look for failures save time.
struct Shortcuts {
  WithDigest digest = WithDigest::yes;  // it takes a twentieth of a run
  // From this time on, the run ends as soon as the group is at rest (Judge::at_rest) or has violated an invariant. Up
  // to its end it is the same run.
  Duration ends_at_rest_from = Duration::forever();
  // With a `program_seed`, programs start as copies (see sim/programs/actor), and the result of a `setup` is used
  // again. A failure has to be confirmed without.
  bool shared_starts = false;
  bool stores_nothing = false;  // of programs, even if the command has --store
  // For their overtime. With less `steady`, nodes that flap slowly may pass. With a shorter limit, slow ones may fail,
  // so a failure has to be confirmed without. With the limit 0 there is no overtime.
  Duration steady = kSteadyAgreement;
  Duration longest_overtime = Duration::forever();
};

// The same scenario and seed give the same records and the same digest. Each record also goes to each of `sinks`, in
// order. `decisions`: where to log everything that was decided at random; null: nowhere. Replays share nothing but the
// scenario, so several can run at once in different threads.
Outcome replay(const Scenario& scenario, std::uint64_t seed, std::span<core::RecordSink* const> sinks = {},
               DecisionLog* decisions = nullptr, const Shortcuts& shortcuts = {});

}  // namespace sim
