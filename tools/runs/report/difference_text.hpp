// How two records differ, as text.
#pragma once

#include <string>

#include "tools/runs/trace/trace_diff.hpp"

namespace tools {

// The value of a field: text without quotes, a list as "n1:6 n2:3", `at` in seconds.
std::string field_text(const std::string& field, const Json& value);

// One sentence: "line 1234: n3 delivers @2:5 as #7 in A, n3 delivers n2:17 as #7 in B". REQUIRES: the traces differ.
std::string difference_text(const TraceDiff& diff);

}  // namespace tools
