// Two hashes of a node, in one pass.
//
// The fingerprint has what decides which inputs and effects can follow. Values that only measure time are left out, so
// nodes that differ only in clocks, waiting times and the like are one state. Of an instant it counts only whether it
// is set. That is not exact: of the states with one fingerprint the search follows the first that it meets.
//
// The key also has the times, as far as a node can tell them apart while its clock either stands still or jumps an
// hour. Nodes with the same key react to an input in the same way.
#pragma once

#include <string_view>

#include "core/base/backoff.hpp"
#include "core/base/rng.hpp"
#include "core/detect/arrivals.hpp"
#include "core/event/hash.hpp"
#include "core/message/message.hpp"
#include "core/replicate/follower_progress.hpp"
#include "core/step/timers.hpp"
#include "sim/scenario/step.hpp"

namespace sim {

class StateHasher : public core::Hasher {
 public:
  // `soon`: a heartbeat interval after `now`.
  explicit StateHasher(core::Instant now = {}, core::Instant soon = {}) : now_{now}, soon_{soon} {}

  // Names of fields that are left out wherever they occur:
  // - counters of heartbeats: see count_anew() in process.cpp
  // - answers that were sent: an answer is either in flight, or no node waits for it
  // - what the failure detector reads, for which a search has the step `suspect`; other rules read it only when a
  //   timer has run out, and then it is always long ago
  static constexpr std::string_view kSkipped[] = {"beat",
                                                  "heartbeat_count",
                                                  "reached",
                                                  "relay_sequence",
                                                  "direct_sequence",
                                                  "min_heartbeat_to_trust_again",
                                                  "answers_sent",
                                                  "last_heard",
                                                  "last_heartbeat",
                                                  "doubted",
                                                  "rng",
                                                  "config"};
  static constexpr bool skips(std::string_view name) {
    for (const std::string_view skipped : kSkipped)
      if (name == skipped) return true;
    return false;
  }

  // These count only for the key.
  void note_time(core::Instant at) {
    times_.word(at == core::Instant::never() ? 0 : at < now_ ? 1 : at == now_ ? 2 : at <= soon_ ? 3 : 4);
  }
  void note_time(core::Duration duration) { times_.word(static_cast<std::uint64_t>(duration.ns)); }

  [[nodiscard]] core::Digest key() const {
    const core::Digest rest = digest(), times = times_.digest();
    return {rest.high ^ times.high, rest.low ^ times.low};
  }

 private:
  core::Instant now_, soon_;
  core::Hasher times_;
};

inline void hash(StateHasher& out, core::Instant value) {
  out.word(value == core::Instant::never() ? 0 : 1);
  out.note_time(value);
}
inline void hash(StateHasher& out, core::Duration value) {
  out.note_time(value);
}
inline void hash(StateHasher& out, const core::Backoff& value) {
  out.note_time(value.due);
  if (value.due != core::Instant::never()) out.note_time(value.wait);
}
// The fingerprint of a process has the timers that have something to do.
inline void hash(StateHasher& out, const core::Timers& value) {
  for (const core::Timer timer : kFired) out.note_time(value.due(timer));
}
// What a follower has asked for counts only while it waits for the answer.
inline void hash(StateHasher& out, const core::FollowerProgress& value) {
  hash(out, value.matched), hash(out, value.wanted), hash(out, value.moved), hash(out, value.out_of_order);
  hash(out, value.nack);
  if (value.nack.due != core::Instant::never()) hash(out, value.asked), hash(out, value.asked_until);
}
inline void hash(StateHasher&, const core::Arrivals&) {}
inline void hash(StateHasher&, const core::GapStatistics&) {}
inline void hash(StateHasher&, const core::GapWindows&) {}
inline void hash(StateHasher&, const core::Rng&) {}
inline void hash(StateHasher& out, const core::EventRef& value) {
  hash(out, value->id), hash(out, value->rejects), hash(out, value->depends_on), hash(out, value->payload);
}
inline void hash(StateHasher& out, const core::Message& message) {
  out.word(message.body.index());
  std::visit([&](const auto& body) { hash(out, body); }, message.body);
}

}  // namespace sim
