// The patterns in the faults of a scenario: `when.log` and `run.prints`.
#pragma once

#include <map>

#include "sim/programs/output/pattern.hpp"
#include "sim/run/record/recorder.hpp"

namespace sim {

class FaultPatterns final : public LineMatcher {
 public:
  explicit FaultPatterns(const Scenario& scenario);  // throws BadInput

  bool matches(const std::string& pattern, Member node, const std::string& line) override {
    return by_text_.at(pattern).matches(line, node);
  }

 private:
  std::map<std::string, Pattern> by_text_;
};

}  // namespace sim
