// What has not ended with its run. Its length is only a lower bound, so a report tells when it began.
#pragma once

#include <optional>
#include <string>

#include "sim/judge/verdict/verdict.hpp"

namespace tools {

// "from 25.000 s to the end"
std::string to_the_end(core::Instant from);

// The time without a leader in which the run ends, unless it is brief and an earlier one was longer.
std::optional<sim::Span> open_gap(const sim::Judgement& judgement);

}  // namespace tools
