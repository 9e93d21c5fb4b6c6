// Checks `stability`: while a quorum is well and nothing has happened that calls for another leader, few terms begin.
#pragma once

#include <deque>

#include "sim/judge/deadlines/quorum_watch.hpp"
#include "sim/judge/verdict/findings.hpp"

namespace sim {

class StabilityChecker {
 public:
  // A troubled leader may be replaced late, and its successor by a higher node.
  static constexpr std::size_t kMostTerms = 2;
  static constexpr std::int64_t kWindow = 16;  // election timeouts

  // REQUIRES: everything given outlives it, and knows each record first.
  StabilityChecker(const QuorumWatch& quorum, Findings& findings) : quorum_{quorum}, findings_{findings} {}

  void on_role(const core::Record& record);
  void on_disturbance(const core::Record& record);
  // Ends the judged period. The next one begins `expect.settle` later.
  void restart(core::Instant at);
  // REQUIRES: restart() was called at the end of the run.
  [[nodiscard]] bool is_barely_judged() const { return judged_.ns < disturbed_.ns / kBarelyOneIn; }
  // When the last judged period began, or would have. REQUIRES: likewise.
  [[nodiscard]] core::Instant last_judged_from() const { return last_judged_from_; }

 private:
  struct Term {
    core::Instant at;  // when it began
    Member leader = core::kNobody;
    bool is_trial = false;  // the first of a node with bad links or a slow disk, or any of one with thin links
  };

  [[nodiscard]] bool is_unfit(Member node) const;
  [[nodiscard]] bool has_thin_link(Member node) const;
  [[nodiscard]] std::string stated_limit() const;
  [[nodiscard]] core::Instant judged_from(core::Instant at) const;

  const QuorumWatch& quorum_;
  Findings& findings_;
  BitSet well_;  // after the last disturbance
  core::Instant disturbed_, last_judged_from_;
  Duration judged_;
  std::deque<Term> terms_;
  BitSet tried_;  // have had such a term
};

}  // namespace sim
