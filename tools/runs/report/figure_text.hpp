// The table of figures as text: of one run, of a scenario over its seeds, and of the variants of a matrix.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "tools/runs/figures/figure_samples.hpp"

namespace tools {

// "median 12.3 ms, longest 1204 ms": the figures of this subject that the run has; empty if it has none.
std::string subject_text(std::string_view subject, const FigureValues& values);

// A row for each figure, with its mean, least, median and greatest value.
std::string spread_table(const FigureSamples& samples);

struct VariantFigures {
  const sim::Scenario* scenario = nullptr;
  FigureSamples samples{};
};

// A column for each variant, with the means of the figures that differ between them; empty if none does. Unless it is
// `in_full`, it has only the leading figures.
std::string variants_table(std::span<const VariantFigures> variants, bool in_full);

}  // namespace tools
