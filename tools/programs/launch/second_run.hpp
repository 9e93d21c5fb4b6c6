// Runs that are repeated, to see whether they are the same again.
#pragma once

#include "tools/runs/jobs/campaign.hpp"

namespace tools {

// Of the run's records, and of all that the programs have printed: what they ask services is in no record.
[[nodiscard]] core::Digest digest_of(const sim::Outcome& outcome);
// A second run with the same seed that is not the same violates `not-repeatable`.
void demand_same(Result& result, const sim::Outcome& again);

// `run --twice`: likewise, and it shows the first difference.
std::optional<Result> run_twice(const Job& job, std::span<core::RecordSink* const> sinks);

// Repeats the first failure of each scenario with programs, and warns of a difference.
Runner confirming_failures();

}  // namespace tools
