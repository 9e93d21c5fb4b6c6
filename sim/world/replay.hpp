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

// The digest takes a twentieth of a run, and those who look for failures seldom need it.
enum class WithDigest : bool { no, yes };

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
               DecisionLog* decisions = nullptr, WithDigest digest = WithDigest::yes);

}  // namespace sim
