// The failure of a run, and when another run fails in the same way.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "sim/run/world/replay.hpp"
#include "sim/scenario/rules.hpp"

namespace sim {

struct Failure {
  std::string signature;  // the first violated invariant; or `expect NAME` for the first failed expectation; or `check`
                          // if a check in the program itself failed
  core::Instant at;       // of the violation; otherwise the end of the run
  std::string detail;
  Reason reason{};
  std::string subject{};      // Violation::condition or Expectation::subject
  std::uint64_t reached = 0;  // Expectation::reached

  [[nodiscard]] const Rule& rule() const { return rule_named(signature); }
};

Failure failure_by(const Violation& violation);

// The other run fails by the same invariant or expectation, for the same reason, and misses a number by no more.
[[nodiscard]] bool is_same(const Failure& wanted, const Failure& other);

// nullopt: the run has passed. Violations that the file declares or tolerates are no failure, nor are faults without a
// target, since random faults often have none.
std::optional<Failure> failure_of(const Scenario& scenario, const Outcome& outcome);

// Replays the scenario. A failed check in the program becomes a failure too. `outcome`: gets the outcome, unless a
// check failed. `sinks`: get every record.
std::optional<Failure> try_out(const Scenario& scenario, std::uint64_t seed, Outcome* outcome = nullptr,
                               std::span<core::RecordSink* const> sinks = {}, Shortcuts shortcuts = {});

// The same scenario without faults, on a perfect network. If the given one fails because of its trouble, this one does
// not fail by the same invariant or expectation. A run that is too short to elect a leader does.
Scenario without_trouble(Scenario scenario);

}  // namespace sim
