// The first difference between two traces, for people and for programs.
#pragma once

#include <cstddef>
#include <string>

#include "tools/base/style.hpp"
#include "tools/runs/trace/trace_diff.hpp"

namespace tools {

// The last records that both traces share, the first two that differ, field by field with `≠` at each difference, the
// records after them, and a summary in one sentence. Lines between the head and the summary have at most `columns`
// characters.
std::string diff_text(const TraceDiff& diff, const std::string& a, const std::string& b, const Style& style,
                      std::size_t columns);

// {"equal", "records", "digest", "header", "line", "differs", "a", "b", "says"}; null where something is missing.
Json diff_json(const TraceDiff& diff);

// From 80 to 120; 100 where stdout is no terminal.
std::size_t columns_of_stdout();

}  // namespace tools
