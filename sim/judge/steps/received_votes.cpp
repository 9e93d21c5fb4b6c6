#include "sim/judge/steps/received_votes.hpp"

#include <algorithm>
#include <set>

namespace sim {

void ReceivedVotes::on_question(std::uint64_t question) {
  if (question != question_) *this = {};
  question_ = question;
}

void ReceivedVotes::on_input(const NodeStep& step) {
  if (const auto* promise = step.received<core::Promise>(); promise != nullptr && promise->epoch == question_) {
    promises_.emplace_back(step.input->from, *promise);
    learn(promise->crashes);
  }
  const auto* answer = step.received<core::Recovery>();
  if (answer == nullptr || answer->nonce != question_ || !answer->path.empty()) return;
  learn(answer->crashes);
  if (std::ranges::find(recoveries_, *answer) == recoveries_.end()) recoveries_.push_back(*answer);
}

void ReceivedVotes::learn(const core::CrashVector& crashes) {
  for (const auto& [member, count] : crashes) crashes_[member] = std::max(crashes_[member], count);
}

bool ReceivedVotes::remembers(const NodeStep& step, core::Member member, const core::CrashVector& sent) const {
  const std::uint64_t then = core::crash_count(sent, member);
  return then >= core::crash_count(crashes_, member) &&
         then >= core::crash_count(step.node.parts().log.crashes(), member);
}

std::size_t ReceivedVotes::promises(const NodeStep& step, core::Point end, const core::MemberSet& voters) const {
  std::set<core::Member> valid{step.self};
  for (const auto& [from, promise] : promises_)
    if (promise.epoch == step.node.epoch() && promise.last <= end && remembers(step, from, promise.crashes))
      valid.insert(from);
  std::erase_if(valid, [&](core::Member member) { return !voters.has(member); });
  return valid.size();
}

bool ReceivedVotes::allow_recovery(const NodeStep& step, const core::Config& group) const {
  const core::Epoch epoch = step.node.parts().epochs.followed().epoch;
  core::MemberSet valid(group.size());
  for (const core::Recovery& answer : recoveries_)
    if (answer.promised <= epoch && remembers(step, answer.member, answer.crashes)) valid.insert(answer.member);
  return std::ranges::any_of(recoveries_, [&](const core::Recovery& leader) {
    return leader.epoch == epoch && valid.has(leader.member) &&
           valid.count_common(leader.voters) >= group.quorum_of(leader.voters.count());
  });
}

}  // namespace sim
