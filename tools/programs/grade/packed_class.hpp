// Learning platforms deliver a class as one archive, which looks much like the project of one student.
#pragma once

#include "tools/programs/grade/submissions.hpp"

namespace tools {

// The submissions that a folder or an archive has if it is a class; none if it cannot be one. Archives are unpacked
// into the new folder `unpacked`.
Submissions parts_of(const Submission& only, const Rubric& rubric, const std::filesystem::path& unpacked);

// At least two of them are programs in their own right. REQUIRES: they have had their trials.
bool is_class(const std::vector<Submission>& parts);

}  // namespace tools
