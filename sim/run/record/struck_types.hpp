// Follows whether each `link` fault with a `type` has struck a message. One that has not has missed its target.
#pragma once

#include <set>
#include <string>

#include "sim/run/record/sent_totals.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

class FaultSpans;

class StruckTypes {
 public:
  // REQUIRES: both outlive it.
  StruckTypes(const Scenario& scenario, const FaultSpans& faults) : scenario_{scenario}, faults_{faults} {}

  void on_send(const core::Record& record);
  // Of a fault that has begun: why it has missed, as the end of a sentence; "": it has not.
  [[nodiscard]] std::string why_it_missed(std::size_t fault, const SentTotals& sent) const;

 private:
  const Scenario& scenario_;
  const FaultSpans& faults_;
  std::set<std::uint64_t> struck_;  // places under `faults`
};

}  // namespace sim
