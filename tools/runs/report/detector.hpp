// The results of the failure detectors as text: of one run, and of many runs of a scenario.
#pragma once

#include <string>
#include <vector>

#include "sim/judge/verdict/verdict.hpp"

namespace tools {

// "1 false suspicion, 1 taken back; a silent node was suspected after 2.061 s (median), 2.400 s at most".
std::string detector_text(const sim::DetectorReport& report);

// Many runs in one row: the medians of p50, p99 and the longest delay, and the mean number of mistakes in a run.
class DetectorTable {
 public:
  void add(const sim::DetectorReport& report);

  // "silent nodes suspected after 2.061 s (median), 0.12 false suspicions per run"; empty if there is neither.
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
