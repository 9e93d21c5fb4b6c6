// Whether the load of a run met its faults. A fault at a time when nobody asks anything tests little, and a verdict has
// to say so. The final reads of a test are no load: they come when all should be over.
#pragma once

#include <string>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

constexpr std::string_view kFaultAfterLoad = "a fault came after the last request";

class MetFaults {
 public:
  // REQUIRES: the scenario outlives it.
  explicit MetFaults(const Scenario& scenario) : scenario_{&scenario} {}

  void on(const core::Record& record);  // uses fault, submit, request and answer records
  void add_notes(std::vector<std::string>& notes) const;
  // When the last `for` of the faults that have struck runs out; for a fault without one, when it struck.
  [[nodiscard]] core::Instant last_end() const { return last_end_; }

 private:
  void on_fault(const core::Record& record);
  [[nodiscard]] Duration end_of_load() const;
  [[nodiscard]] bool struck_after_load() const;
  [[nodiscard]] std::string advice() const;

  const Scenario* scenario_;
  std::int64_t open_ = 0;  // requests without an answer
  core::Instant faulty_until_, last_strike_, last_end_;
  bool asked_ = false, struck_ = false, met_ = false;
  bool late_ = false;  // a fault has come after the last request
};

}  // namespace sim
