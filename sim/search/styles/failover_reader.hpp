// Times how long after each isolation of the leader another node leads.
#pragma once

#include <string>
#include <vector>

#include "sim/judge/facts/terms.hpp"

namespace sim {

constexpr core::Duration kLongestFailover = core::Duration::s(15);

struct FailoverTimes {
  core::Duration timeout;  // the median in whole seconds, rounded down, since it includes an election; 0: none came
  std::string warning;     // if there were isolations, and no failover
};

// `isolations`: when they begin.
FailoverTimes failovers_after(const std::vector<core::Duration>& isolations, const std::vector<Term>& terms);

}  // namespace sim
