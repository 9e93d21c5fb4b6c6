// What a study says before its many figures: which few of them vary most, and whether probes distort them.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "tools/runs/figures/figure_samples.hpp"

namespace tools {

// The clients' wait, and those that differ most between the variants, or between the seeds of a single one, in the
// order in which they are shown. Each has a value in most runs. The others share no subject with the wait or with each
// other, and have means of their own.
std::vector<std::string> leading_figures(std::span<const FigureSamples* const> variants);

// Only --details shows it. If no figure leads, none is folded.
bool is_folded(std::string_view name, std::span<const std::string> leading);
std::string note_on_folded(std::size_t count);

// A warning if the variants differ in false suspicions, and probes hide these in some; else empty.
std::string note_on_probes(std::span<const FigureSamples* const> variants);

}  // namespace tools
