// The answers that one node has received to its latest CLAIM or RECOVER, counted independently of the node.
#pragma once

#include <vector>

#include "sim/judge/steps/node_step.hpp"

namespace sim {

class ReceivedVotes {
 public:
  // The node has sent a CLAIM for this epoch, or a RECOVER with this nonce.
  void on_question(std::uint64_t question);
  // Ignores all inputs but answers to that question.
  void on_input(const NodeStep& step);

  // The voters that have promised the node's epoch, with a log that is no better than `end`. It is one of them.
  [[nodiscard]] std::size_t promises(const NodeStep& step, core::Point end, const core::MemberSet& voters) const;
  // The leader of the node's epoch has answered, and so has a quorum of its voters that knew no higher epoch.
  [[nodiscard]] bool allow_recovery(const NodeStep& step, const core::Config& group) const;

 private:
  // As far as the node could know, the member has not lost its memory since it sent these.
  [[nodiscard]] bool remembers(const NodeStep& step, core::Member member, const core::CrashVector& sent) const;
  void learn(const core::CrashVector& crashes);

  std::uint64_t question_ = 0;
  std::vector<std::pair<core::Member, core::Promise>> promises_;
  std::vector<core::Recovery> recoveries_;
  core::CrashVector crashes_;  // of all answers
};

}  // namespace sim
