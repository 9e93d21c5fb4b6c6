// In how many live runs of a file each rule failed. That confirms a finding of the simulator, but cannot refute it.
#pragma once

#include <map>

#include "tools/runs/jobs/campaign.hpp"

namespace tools {

class Recurrence {
 public:
  void add(const Result& result);  // simulated ones do not count
  [[nodiscard]] std::string text(const std::string& indent) const;

 private:
  std::string finding_;  // for which `fuzz` or `shrink` has saved the file; "": none
  std::size_t runs_ = 0;
  bool of_programs_ = false;
  std::map<std::string, std::size_t> failures_;  // runs, by rule
};

}  // namespace tools
