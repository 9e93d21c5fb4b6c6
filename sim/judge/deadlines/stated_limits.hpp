// The limits that tools/docs/placement.md states for the deadlines of the built-in protocol. They excuse nothing: a
// violation only names the one that applies, so that `tests/seeds` can tell it from a late run without an explanation.
#pragma once

#include <string>

#include "sim/judge/deadlines/well_quorum.hpp"
#include "sim/scenario/link_kinds.hpp"

namespace sim {

// Each returns the end of a violation's sentence, or nothing.

inline std::string beyond_limit(const std::string& what) {
  return "; this is beyond a stated limit: " + what;
}

inline std::string limit_of_pace(const WellQuorum& quorum, const Conditions& conditions) {
  Duration sync;
  quorum.members.each([&](std::size_t member) { sync = std::max(sync, conditions.sync(static_cast<Member>(member))); });
  if (quorum.pace + sync <= conditions.claim_timeout()) return "";
  return beyond_limit("a round trip and two syncs take longer than `answer_timeout` and `heartbeat_interval`");
}

inline std::string limit_of_loss(const WellQuorum& quorum) {
  return quorum.loss_ppm <= kPromptLink.loss_ppm ? "" : beyond_limit("a loss above 5% can delay a takeover");
}

}  // namespace sim
