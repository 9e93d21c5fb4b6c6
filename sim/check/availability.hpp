// For the expectation `available_within`: measures how long a node of a connected majority fails all its requests.
#pragma once

#include "sim/check/outages.hpp"
#include "sim/check/verdict.hpp"

namespace sim {

// REQUIRES: everything given outlives it, and processes each record first.
class Availability {
 public:
  Availability(const Scenario& scenario, const Electorate& electorate, const Connectivity& connectivity,
               Conditions& conditions)
      : scenario_{scenario}, electorate_{electorate}, connectivity_{connectivity}, conditions_{conditions} {}

  void on(const core::Record& record);  // `request` or `answer`
  void on_disturbance(const core::Record& record);
  [[nodiscard]] Expectation answer() const;

 private:
  [[nodiscard]] BitSet ends_of_bad_links() const;

  const Scenario& scenario_;
  const Electorate& electorate_;
  const Connectivity& connectivity_;
  Conditions& conditions_;
  Outages outages_;  // by node
  BitSet excused_;   // by bad links
};

}  // namespace sim
