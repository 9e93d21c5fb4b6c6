// Runs the rubric's `build` for one submission.
#pragma once

#include <filesystem>

#include "tools/programs/grade/rubric.hpp"

namespace tools {

// By `sh`, in this folder. Its HOME and TMPDIR are made in `scratch`. All its processes end with it. Throws NotStarted
// with the end of its output.
void run_build(const Rubric& rubric, const std::filesystem::path& folder, const std::filesystem::path& scratch);

}  // namespace tools
