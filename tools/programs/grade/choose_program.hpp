// Which file of a submission is its program, if the rubric does not say.
#pragma once

#include <filesystem>

#include "tools/programs/grade/handed_in.hpp"

namespace tools {

// Among the least deeply nested ones. Throws NotStarted if there is none, or if several are equally likely.
std::filesystem::path choose_program(const std::filesystem::path& folder);

// Those of the files that another one of them imports or starts.
Paths used_by_others(const Paths& files);

}  // namespace tools
