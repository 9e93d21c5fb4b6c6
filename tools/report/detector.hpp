// The results of the failure detectors as text: of one run, and of many runs of a scenario.
#pragma once

#include <string>
#include <vector>

#include "sim/check/verdict.hpp"

namespace tools {

// "detected 8 deaths after 2.061 s (median), 2.400 s (p99), 2.400 s (longest); 1 false suspicion, 0 taken back".
// Each node that detects a death counts.
std::string detector_text(const sim::DetectorReport& report);

// Many runs in one row: the medians of p50, p99 and the longest delay, and the mean number of mistakes in a run.
class DetectorTable {
 public:
  void add(const sim::DetectorReport& report);

  // "deaths detected after 2.061 s (median), 0.12 false suspicions per run"; empty if no node suspected another.
  [[nodiscard]] std::string text() const;
  // The cells of a Markdown table: "2.06 s | 2.40 s | 2.40 s | 0.12 | 0.12". REQUIRES: a death was detected.
  [[nodiscard]] std::string cells() const;

 private:
  [[nodiscard]] std::vector<std::string> delays() const;
  [[nodiscard]] std::string per_run(std::uint64_t count) const;

  std::vector<core::Duration> p50_, p99_, max_;
  std::uint64_t runs_ = 0, false_suspicions_ = 0, flaps_ = 0;
};

}  // namespace tools
