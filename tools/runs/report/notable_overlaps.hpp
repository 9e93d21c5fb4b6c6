// The times with two leaders that a report tells without being asked.
#pragma once

#include <vector>

#include "tools/runs/jobs/campaign.hpp"

namespace tools {

// Brief ones are left out, unless the scenario forbids them.
std::vector<sim::TwoLeaders> notable_overlaps(const Result& result);

}  // namespace tools
