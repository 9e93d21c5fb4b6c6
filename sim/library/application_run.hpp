// Runs of a user's application in one scenario, and in smaller ones that fail in the same way.
#pragma once

#include <bellwether/simulate.hpp>

#include "sim/search/shrinking/failure.hpp"

namespace sim {

struct ApplicationTest {
  const bellwether::AppFactory& app;
  const bellwether::EventSource& events;
  const bellwether::StateInvariant& invariant;
  bellwether::HistoryTest history{{}, {}};

  [[nodiscard]] bool needs_history() const { return history.source || history.property; }
};

struct ApplicationRun {
  std::optional<Failure> failure;
  std::optional<Outcome> outcome;  // none: the application or its property has failed
  std::uint64_t applied = 0;
  bool changed_state = false;
  bellwether::RunHistory history;  // empty unless the test needs it
};

// With the scenario's own seed.
ApplicationRun run_application(Scenario scenario, const ApplicationTest& test);

// It has the same seed. REQUIRES: the scenario fails so.
Scenario shrink_for_application(const Scenario& scenario, const Failure& failure, const ApplicationTest& test);

}  // namespace sim
