// Evaluates the expectations about who leads: `final_leader` at the end of the run, `leader_at` at given times.
#pragma once

#include <string>
#include <vector>

#include "sim/judge/facts/connectivity.hpp"
#include "sim/judge/facts/leadership.hpp"
#include "sim/judge/verdict/verdict.hpp"

namespace sim {

struct LeaderAnswer {
  bool held = false;
  std::string detail;    // "n5 is followed by all 5 nodes asked"
  std::string reason{};  // as in Expectation: "a lower node leads"
};

// Whom the nodes follow now. The nodes of connected majorities are asked; if there is none, all live nodes.
LeaderAnswer ask_for_leader(const Expect::FinalLeader& wanted, const Scenario& scenario,
                            const Connectivity& connectivity, const Leadership& leadership);

// Asks at the times of `leader_at`, after everything that happens at that instant. REQUIRES: all given outlive it.
class LeaderTimes {
 public:
  LeaderTimes(const Scenario& scenario, const Connectivity& connectivity, const Leadership& leadership)
      : scenario_{scenario}, connectivity_{connectivity}, leadership_{leadership} {
    set_next();
  }

  // The next record has this time, and is not in the facts yet.
  void advance(core::Instant to) {
    while (next_ < to) ask();
  }
  // The run has ended.
  void end(core::Instant at) { advance(at + Duration{1}); }
  [[nodiscard]] Expectation answer() const;  // REQUIRES: end() was called

 private:
  void ask();
  void set_next();

  const Scenario& scenario_;
  const Connectivity& connectivity_;
  const Leadership& leadership_;
  core::Instant next_;  // the first time that was not asked for yet; never(): there is none
  std::vector<LeaderAnswer> answers_;
};

}  // namespace sim
