// The rate of a test's random requests, which `rate_at` changes during a run.
#pragma once

#include <span>

#include "sim/scenario/scenario.hpp"

namespace sim {

// `first`: the interval before any change.
Duration interval_at(Duration time, Duration first, std::span<const RateChange> changes);
// How many the clients make on average, if none of them has to wait.
std::int64_t expected_requests(const TestLoad& test);

// Its test has a single request, or a load that lasts and has a rate. REQUIRES: it has clients.
bool makes_requests(const Scenario& scenario);

}  // namespace sim
