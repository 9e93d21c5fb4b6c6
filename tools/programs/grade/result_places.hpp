// Where the results of `grade` may be written, and where those of earlier gradings lie.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/base/output_place.hpp"
#include "tools/programs/grade/handed_in.hpp"
#include "tools/programs/grade/rubric.hpp"

namespace tools {

// Throws BadInput if an output would replace a file at or below `place`, where the submissions are, or a file of the
// course. The results of an earlier grading may be replaced. `pages`: the folder for the pages of runs, which must have
// nothing else in it that a page could replace; empty: there is none.
void refuse_to_replace_inputs(const std::vector<OutputPlace>& outputs, const std::filesystem::path& pages,
                              const std::filesystem::path& place, const Rubric& rubric);

// The documents directly in this folder, by their contents, and the folders with the pages of their runs.
Paths earlier_results_in(const std::filesystem::path& folder);

// "grades-runs" for "dir/grades.html", in the same folder.
std::string folder_for_pages(const std::filesystem::path& report);

}  // namespace tools
