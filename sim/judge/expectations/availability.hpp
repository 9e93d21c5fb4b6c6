// For the expectation `available_within`: measures how long a node of a connected majority fails all its requests, or
// all of one type.
#pragma once

#include "sim/judge/facts/group_facts.hpp"
#include "sim/judge/facts/outages.hpp"
#include "sim/judge/verdict/undecided.hpp"
#include "sim/judge/verdict/verdict.hpp"

namespace sim {

// REQUIRES: everything given outlives it, and processes each record first.
class Availability {
 public:
  explicit Availability(const GroupFacts& run)
      : scenario_{run.scenario},
        electorate_{run.electorate},
        connectivity_{run.connectivity},
        conditions_{run.conditions} {}

  void on(const core::Record& record);  // `request` or `answer`
  void on_disturbance(const core::Record& record);
  void begin_overtime(core::Instant at) { outages_.begin_overtime(at); }
  [[nodiscard]] Questions questions() const;
  [[nodiscard]] Expectation answer() const;

 private:
  [[nodiscard]] std::optional<Exemption> exemption_of(Member node) const;
  [[nodiscard]] BitSet ends_of_bad_links() const;

  const Scenario& scenario_;
  const Electorate& electorate_;
  const Connectivity& connectivity_;
  const Conditions& conditions_;
  Outages outages_;
  BitSet excused_;  // by bad links
};

}  // namespace sim
