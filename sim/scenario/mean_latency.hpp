// One figure for a latency, by which timeouts and the delays of faults are scaled.
#pragma once

#include "sim/scenario/scenario.hpp"

namespace sim {

// The median, if the latency is lognormal.
inline Duration mean_of(const Latency& latency) {
  return latency.shape == Latency::Shape::uniform ? (latency.a + latency.b) / 2 : latency.a;
}

}  // namespace sim
