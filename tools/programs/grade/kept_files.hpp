// Keeps the outputs of `grade` from replacing what it reads.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/base/output_place.hpp"
#include "tools/programs/grade/rubric.hpp"

namespace tools {

// Throws BadInput if an output would replace a file at or below `place`, where the submissions are, or a file of the
// course. The results of an earlier grading may be replaced. `pages`: the folder for the pages of runs, which must have
// nothing else in it that a page could replace; empty: there is none.
void refuse_to_replace_inputs(const std::vector<OutputPlace>& outputs, const std::filesystem::path& pages,
                              const std::filesystem::path& place, const Rubric& rubric);

}  // namespace tools
