// The times with two leaders that a report tells without being asked.
#pragma once

#include <vector>

#include "tools/runs/jobs/campaign.hpp"

namespace tools {

// In a usual handover, two nodes lead while a message travels. That is left out, unless the scenario forbids it.
std::vector<sim::TwoLeaders> notable_overlaps(const Result& result);

}  // namespace tools
