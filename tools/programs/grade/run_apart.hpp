// Runs a submission with the seeds of one scenario. Each run has a process of its own, so that whatever a program does
// there costs only that run.
#pragma once

#include <optional>

#include "tools/programs/grade/grading_options.hpp"
#include "tools/programs/grade/score.hpp"
#include "tools/programs/grade/seclusion.hpp"
#include "tools/programs/grade/submissions.hpp"

namespace tools {

// Adds runs to `score` until it has `runs` of them, or is final. Its `page` is then a file in the submission's scratch
// folder. No value: Ctrl-C came. Throws BadInput if no process can be started.
std::optional<Score> run_apart(const Submission& submission, const RubricItem& item, std::uint64_t runs, Score score,
                               const Seclusion& seclusion, const GradingOptions& options);

}  // namespace tools
