// Whether the load of a run met its faults. A fault at a time when nobody asks anything tests little, and a verdict has
// to say so. The final reads of a test are no load: they come when all should be over.
#pragma once

#include <string>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

class MetFaults {
 public:
  // REQUIRES: the scenario outlives it.
  explicit MetFaults(const Scenario& scenario) : scenario_{&scenario} {}

  void on(const core::Record& record);  // uses fault, submit, request and answer records
  void add_notes(std::vector<std::string>& notes) const;

 private:
  void on_fault(const core::Record& record);

  const Scenario* scenario_;
  std::int64_t open_ = 0;  // requests without an answer
  core::Instant faulty_until_;
  bool asked_ = false, struck_ = false, met_ = false;
  bool late_ = false;  // a fault has come after the last request
};

}  // namespace sim
