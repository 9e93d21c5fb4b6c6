// How much a workload asks of the links.
#pragma once

#include "sim/scenario/scenario.hpp"

namespace sim {

constexpr std::uint64_t kEventOverhead = 200;  // bytes of an event on its way, beside its payload

// A burst may take a while: it counts as if it were spread over this time.
constexpr Duration kSpread = Duration::s(5);

// Without repeats.
std::uint64_t peak_bits_per_second(const std::vector<SubmitLoad>& loads);

// With `transport: tcp`, the loss and latency of `network` leave too little throughput for the workload.
bool overloads_tcp(const Scenario& scenario);
std::uint64_t tcp_bits_per_second(const LinkModel& link);

}  // namespace sim
