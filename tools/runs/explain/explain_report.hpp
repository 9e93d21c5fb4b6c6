// Explanations as the command `explain` prints them, for people and for programs.
#pragma once

#include <string>
#include <vector>

#include "core/json/json.hpp"
#include "tools/base/style.hpp"
#include "tools/runs/explain/explain.hpp"
#include "tools/runs/jobs/campaign.hpp"

namespace tools {

// REQUIRES: the explanations are about the run of `job`. `program`: as it was called. At most `width` columns.
std::string explanations_text(const std::vector<Explanation>& explanations, const Job& job, const std::string& program,
                              const Style& style, std::size_t width);

// {"scenario", "file", "seed", "explanations": [{"invariant", "at", "rule", "breach", "declared", "threads": [{"title",
// "steps": [{"at", "text", "witness", "place"}]}]}], "repeat"}. Times are in nanoseconds, as in traces. "witness": the
// step is evidence. "place": the index of its record in the trace, from 0 after the header; null for omitted steps.
// A violation by programs or servers also has "completed_by": such a place, or null.
Json explanations_json(const std::vector<Explanation>& explanations, const Job& job, const std::string& program);

}  // namespace tools
