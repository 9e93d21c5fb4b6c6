// From what was handed in to a command that starts it. What was handed in is never changed.
#pragma once

#include <filesystem>

#include "tools/programs/grade/rubric.hpp"
#include "tools/programs/grade/submissions.hpp"

namespace tools {

// Sets its `candidates`, and the first as its `program`; or else its `problem`. `copy`: an empty folder, for the case
// that it must be unpacked, mended or built.
void prepare(Submission& submission, const Rubric& rubric, const std::filesystem::path& copy);

}  // namespace tools
