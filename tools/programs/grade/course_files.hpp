// The files of the course that a grading reads.
#pragma once

#include "tools/programs/grade/handed_in.hpp"
#include "tools/programs/grade/rubric.hpp"

namespace tools {

// The rubric, its scenarios, and what they include.
Paths texts_of_course(const Rubric& rubric);

// Those, the files that their commands name, and the files and folders that servers copy.
Paths inputs_of_course(const Rubric& rubric);

}  // namespace tools
