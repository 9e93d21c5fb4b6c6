// The timers of a node. Of those that are due at the same time the first in this list fires first, so the order
// matters.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace core {

enum class Timer : std::uint8_t {
  heartbeat,     // time to send the next
  detector,      // some peer's deadline
  trust,         // the heartbeat counter of the followed leader does not grow
  candidacy,     // no leader is trusted: start an election round
  round,         // waiting for ANSWER, then for COORDINATOR
  claim,         // the claim has failed
  claim_repeat,  // CLAIM or FETCH again
  submit,        // repeat the oldest own events
  nack,          // ask again for missing entries
  replicate,     // repeat entries to silent followers
  hold,          // the causes of an event have not come in time
  progress,      // uncommitted entries do not move
  reclaim,       // a member has promised a higher epoch: claim above that
  recover,       // after a loss of memory: ask all peers again
  applications,  // ask the applications for proposals
};
constexpr std::size_t kTimers = 15;

constexpr std::string_view name_of(Timer timer) {
  constexpr std::array<std::string_view, kTimers> names{
      "heartbeat", "detector",  "trust", "candidacy", "round",   "claim",   "claim_repeat", "submit",
      "nack",      "replicate", "hold",  "progress",  "reclaim", "recover", "applications"};
  return names[static_cast<std::size_t>(timer)];
}

}  // namespace core
