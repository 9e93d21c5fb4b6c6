// What a study says before its many figures: which few of them vary most, and whether probes distort them.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "tools/runs/figures/figure_samples.hpp"

namespace tools {

// Those that differ most between the variants, or between the seeds of a single one: at most one of each subject, and
// in the order in which they are shown.
std::vector<std::string> leading_figures(std::span<const FigureSamples* const> variants);

// A warning if the variants differ in false suspicions, and probes hide these in some; else empty.
std::string note_on_probes(std::span<const FigureSamples* const> variants);

}  // namespace tools
