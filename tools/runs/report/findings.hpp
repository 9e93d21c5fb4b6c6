// The violations and failed expectations of a run as text.
#pragma once

#include <string>

#include "tools/base/style.hpp"
#include "tools/runs/jobs/campaign.hpp"

namespace tools {

// One line for each, which begins with `indent`. Violations that the scenario declares are marked as such. Empty if
// there are none.
std::string findings(const Result& result, const Style& style, const std::string& indent, bool details = false);

struct Finding {
  std::string name;  // of the invariant, or `expect NAME`
  std::string detail;
};

// The first violation that the scenario does not declare; without one, the first failed expectation. REQUIRES: the run
// has failed.
Finding first_finding(const Result& result);

}  // namespace tools
