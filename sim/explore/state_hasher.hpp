// A hash of everything that decides what a node can do next. Values that only measure time are left out, so nodes that
// differ only in clocks, heartbeat intervals, waiting times and the like have the same hash. Of an instant it counts
// only whether it is set. An event counts by its id: within one search, equal ids are equal events.
//
// That is not exact: a counter of heartbeats decides, for example, which peer is the next hop. Of the states with one
// hash the search follows the first that it meets, so another order finds about 1 % more or fewer.
#pragma once

#include <string_view>

#include "core/base/hash.hpp"
#include "core/base/rng.hpp"
#include "core/detect/arrivals.hpp"
#include "core/message/message.hpp"

namespace sim {

class StateHasher : public core::Hasher {
 public:
  // Names of fields that are left out wherever they occur:
  // - counters of heartbeats, which measure time; the relaying peer and the trust in the leader are in other fields
  // - timers: hash_timers() in fingerprints.cpp adds those that have something to do
  // - answers that were sent: an answer is either in flight, or no node waits for it
  // - overdue entries, which count only under more load than a search has
  static constexpr std::string_view kSkipped[] = {"overdue",
                                                  "beat",
                                                  "heartbeat_count",
                                                  "reached",
                                                  "relay_sequence",
                                                  "direct_sequence",
                                                  "min_heartbeat_to_trust_again",
                                                  "timers",
                                                  "repeat",
                                                  "answers_sent",
                                                  "rng",
                                                  "config"};
  static constexpr bool skips(std::string_view name) {
    for (const std::string_view skipped : kSkipped)
      if (name == skipped) return true;
    return false;
  }
};

inline void hash(StateHasher& out, core::Instant value) {
  out.word(value == core::Instant::never() ? 0 : 1);
}
inline void hash(StateHasher&, core::Duration) {}
inline void hash(StateHasher&, const core::Arrivals&) {}
inline void hash(StateHasher&, const core::GapStatistics&) {}
inline void hash(StateHasher&, const core::GapWindows&) {}
inline void hash(StateHasher&, const core::Rng&) {}
inline void hash(StateHasher& out, const core::EventRef& value) {
  hash(out, value->id), hash(out, value->rejects);
}
inline void hash(StateHasher& out, const core::Message& message) {
  out.word(message.body.index());
  std::visit([&](const auto& body) { hash(out, body); }, message.body);
}

}  // namespace sim
