// Figures about a history: how operations ended and how long they took.
#pragma once

#include <span>
#include <vector>

#include "sim/judge/operations/operation.hpp"
#include "sim/run/record/program_report.hpp"

namespace tools {

using sim::LatencyStats;
using sim::OperationStats;

[[nodiscard]] LatencyStats latency_stats(std::vector<core::Duration> latencies);
[[nodiscard]] OperationStats stats_of(std::span<const Operation> history);

}  // namespace tools
