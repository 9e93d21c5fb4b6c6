// How long a claimant and its voters wait for each other at first.
#pragma once

#include <algorithm>

#include "core/group/config.hpp"

namespace core {

// A short `answer_timeout` only ends election rounds early. A claim that ends too early costs the group its leader.
inline Duration claim_timeout(const Timing& timing) {
  return std::max(timing.answer_timeout, timing.heartbeat_interval);
}

}  // namespace core
