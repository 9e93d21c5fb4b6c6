// How much two samples differ, with a confidence interval of 95 %. A run is one observation: the events of a run are
// not independent of each other.
#pragma once

#include <optional>
#include "tools/runs/statistics/compare/samples.hpp"

namespace tools {

struct MeanDifference {
  struct Interval {
    double low, high;
  };

  double a = 0, b = 0;                 // the means
  std::optional<Interval> interval{};  // of b - a; none: too few runs

  [[nodiscard]] bool significant() const { return interval && (interval->low > 0 || interval->high < 0); }
};

// Student's interval for pairs if both have the same seeds, else Welch's. REQUIRES: neither is empty.
MeanDifference difference_of_means(const Sample& a, const Sample& b);

// For values that are 0 or 1; in percent. Newcombe's interval from Wilson's scores, which is not empty when nothing has
// failed. REQUIRES: neither is empty.
MeanDifference difference_of_shares(const Sample& a, const Sample& b);

}  // namespace tools
