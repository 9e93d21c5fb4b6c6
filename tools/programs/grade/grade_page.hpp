// Grades as an HTML page: the table, and for each program the runs that cost it points.
#pragma once

#include <string>
#include <vector>

#include "tools/programs/grade/grading.hpp"

namespace tools {

// `pages`: the folder with the pages of runs, as it is called from this page.
std::string grades_page(const Rubric& rubric, const std::vector<Grade>& grades,
                        const std::vector<std::string>& left_out, const std::string& pages);

}  // namespace tools
