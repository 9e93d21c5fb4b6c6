// Runs that are repeated, to see whether they are the same again.
#pragma once

#include "tools/jobs/campaign.hpp"

namespace tools {

// `run --twice`: a difference violates `not-repeatable`.
std::optional<Result> run_twice(const Job& job, std::span<core::RecordSink* const> sinks);

// Repeats the first failure of each scenario with programs, and warns of a difference.
Runner confirming_failures();

}  // namespace tools
