// What one run comes to.
#pragma once

#include <array>

#include "core/base/digest.hpp"
#include "core/trace/record.hpp"
#include "sim/judge/verdict/verdict.hpp"
#include "sim/run/record/program_report.hpp"
#include "sim/run/record/sent_totals.hpp"

namespace sim {

enum class WithDigest : bool { no, yes };

struct Outcome {
  Judgement judgement;
  core::Digest digest;                               // of all records, in order; of none if WithDigest::no
  std::array<std::uint64_t, core::kKinds> counts{};  // records by kind
  std::uint64_t events = 0;                          // messages sent + messages received + timers fired
  core::Instant end;
  ProgramReport programs{};  // if the scenario tests programs
  SentTotals sent{};

  [[nodiscard]] std::uint64_t count(core::Kind kind) const { return counts[static_cast<std::size_t>(kind)]; }
};

}  // namespace sim
