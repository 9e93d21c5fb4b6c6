// Why an invariant of the built-in protocol had little or nothing to judge in a run, and what in the file would change
// that.
#pragma once

#include <string>
#include <vector>

#include "sim/judge/deadlines/liveness.hpp"
#include "sim/judge/deadlines/progress.hpp"
#include "sim/judge/deadlines/stability.hpp"
#include "sim/judge/verdict/rule_account.hpp"

namespace sim {

// The judge's facts at the end of a run.
struct EndOfRun {
  const LivenessChecker& liveness;
  const ProgressChecker& progress;
  const StabilityChecker& stability;
  std::uint64_t submitted = 0;  // events
};

// Why the run does not end in a settled period, and what to change; "": it does, or the cause is not known.
std::string why_unsettled(const EndOfRun& run);

// Sets `why` and `applies` of the rules that are not tested, or barely.
void explain_untested(const EndOfRun& run, std::vector<RuleAccount>& rules);

}  // namespace sim
