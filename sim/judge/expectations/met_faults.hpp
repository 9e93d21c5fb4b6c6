// Whether the load of a run met its faults. A fault at a time when nobody asks anything tests little, and a verdict has
// to say so. The final reads of a test are no load: they come when all should be over.
#pragma once

#include <string>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/judge/facts/run_facts.hpp"
#include "sim/judge/verdict/note.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

constexpr std::string_view kFaultAfterLoad = "a fault came after the last request";

class MetFaults {
 public:
  // REQUIRES: the facts outlive it, and know each record first.
  explicit MetFaults(const RunFacts& run) : run_{run}, scenario_{run.scenario} {}

  void on_request(const core::Record& record);  // or `submit`
  void on_fault();
  void add_notes(Notes& notes) const;

 private:
  [[nodiscard]] bool is_of_load(core::EventId request, core::Instant at) const;
  [[nodiscard]] Duration end_of_load() const;
  [[nodiscard]] bool struck_after_load() const;
  [[nodiscard]] std::string advice() const;

  const RunFacts& run_;
  const Scenario& scenario_;
  std::optional<core::Instant> last_strike_;
  bool asked_ = false, met_ = false;
  // A node has stopped since the first request. It may have lost state, so every later request meets that fault.
  bool stopped_ = false;
  bool late_ = false;  // a fault has come after the last request
};

}  // namespace sim
