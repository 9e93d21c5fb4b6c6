// Runs one scenario with one seed in virtual time.
#pragma once

#include <array>
#include <span>
#include <string>

#include "core/base/digest.hpp"
#include "core/trace/record.hpp"
#include "sim/check/verdict.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/world/program_report.hpp"

namespace sim {

struct DecisionLog;

enum class WithDigest : bool { no, yes };

// How those who look for failures save time.
struct Shortcuts {
  WithDigest digest = WithDigest::yes;  // it takes a twentieth of a run
  // From this time on, the run ends as soon as the group is at rest (Judge::at_rest) or has violated an invariant. Up
  // to its end it is the same run.
  Duration ends_at_rest_from = Duration::forever();
};

struct Outcome {
  Judgement judgement;
  core::Digest digest;                               // of all records, in order; of none if WithDigest::no
  std::array<std::uint64_t, core::kKinds> counts{};  // records by kind
  std::uint64_t events = 0;                          // messages sent + messages received + timers fired
  core::Instant end;
  ProgramReport programs{};  // if the scenario tests programs

  [[nodiscard]] std::uint64_t count(core::Kind kind) const { return counts[static_cast<std::size_t>(kind)]; }
};

// The same scenario and seed give the same records and the same digest. Each record also goes to each of `sinks`, in
// order. `decisions`: where to log everything that was decided at random; null: nowhere. Replays share nothing but the
// scenario, so several can run at once in different threads.
Outcome replay(const Scenario& scenario, std::uint64_t seed, std::span<core::RecordSink* const> sinks = {},
               DecisionLog* decisions = nullptr, const Shortcuts& shortcuts = {});

}  // namespace sim
