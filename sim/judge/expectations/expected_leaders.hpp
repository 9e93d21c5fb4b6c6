// Evaluates the expectations about who leads: `final_leader` at the end of the run, `leader_at` at given times.
#pragma once

#include <string>
#include <vector>

#include "sim/judge/facts/group_facts.hpp"
#include "sim/judge/verdict/verdict.hpp"

namespace sim {

struct LeaderAnswer {
  bool held = false;
  std::string detail;    // "n5 is followed by all 5 nodes asked"
  Reason reason{};
};

// Whom the nodes follow now. The nodes of connected majorities are asked; if there is none, all live nodes.
LeaderAnswer ask_for_leader(const Expect::FinalLeader& wanted, const GroupFacts& run);

// Asks at the times of `leader_at`, after everything that happens at that instant. REQUIRES: the facts outlive it.
class LeaderTimes {
 public:
  explicit LeaderTimes(const GroupFacts& run) : run_{run} { set_next(); }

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

  const GroupFacts& run_;
  core::Instant next_;  // the first time that was not asked for yet; never(): there is none
  std::vector<LeaderAnswer> answers_;
};

}  // namespace sim
