// Finds the program of a submission by running its candidates: it is the most likely one that answers.
#pragma once

#include "tools/programs/grade/grading_options.hpp"
#include "tools/programs/grade/seclusion.hpp"
#include "tools/programs/grade/submissions.hpp"

namespace tools {

// Each runs with the rubric's first seed. Sets the submission's `program` and `trial`; or its `problem`, if several are
// equally likely. The result is of no use if Ctrl-C came.
void try_candidates(Submission& submission, const Rubric& rubric, const Seclusion& seclusion,
                    const GradingOptions& options);

// In its trial, a node has answered.
bool has_answered(const Submission& submission);

}  // namespace tools
