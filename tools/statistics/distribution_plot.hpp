// Cumulative distributions of times as SVG, over a logarithmic axis.
#pragma once

#include <string>
#include <vector>
#include "tools/statistics/distribution.hpp"

namespace tools {

// One curve for each that has samples. `label`: for screen readers; HTML. REQUIRES: one of them has samples.
std::string distribution_plot(const std::vector<const Distribution*>& curves, const std::string& label);

// A piece of the curve with this index, for a legend.
std::string curve_swatch(std::size_t index);

}  // namespace tools
