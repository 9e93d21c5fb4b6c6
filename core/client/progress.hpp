// Whether a member serves its clients. It is stalled if it has a leader and delivers nothing, though events wait: its
// disk hangs, or entries do not reach it. So it is if it delivers only the events of others.
#pragma once

#include <cstdint>
#include <optional>

#include "core/client/catch_up.hpp"
#include "core/client/reply.hpp"
#include "core/node/node.hpp"

namespace core {

// `delivered`: the last event that counts as delivered for the caller.
class Progress {
 public:
  static constexpr Duration kInterval = Duration::ms(100);  // between two calls of watch()

  enum class Stall : std::uint8_t { none, diverged, transfer, waiting, own_events };
  // Why the group could not count on the member if another one stopped now.
  enum class Lack : std::uint8_t { none, diverged, other_voters, snapshot, state, vote, entries };

  // REQUIRES: the node and the settings outlive it.
  Progress(const Node& node, Member self, const Timing& timing) : node_{node}, self_{self}, timing_{timing} {}

  void watch(Instant now, Seq delivered);

  [[nodiscard]] Stall stall() const { return stall_; }
  [[nodiscard]] Lack lack(Seq delivered) const;
  [[nodiscard]] NodeReport report(Seq delivered) const;
  [[nodiscard]] bool has_caught_up(Seq delivered) const { return catch_up_.has_caught_up(node_, delivered); }
  // Within this time a group without faults moves on, and a leader that was replaced steps down.
  [[nodiscard]] Duration patience() const;
  // When it has last waited on purpose, for missing voters. The deadlines of its callers begin no earlier.
  [[nodiscard]] Instant last_purposeful_wait() const { return last_purposeful_wait_; }

 private:
  bool own_events_are_stuck(Instant now);
  [[nodiscard]] bool hears_quorum() const;

  const Node& node_;
  Member self_;
  const Timing& timing_;
  CatchUp catch_up_;
  Seq delivered_ = 0;
  std::uint64_t received_ = 0;  // of a snapshot
  std::optional<Instant> waits_since_;
  EventId oldest_own_;        // that waits
  Instant oldest_own_since_;  // it is that, and the node has a leader
  Instant last_purposeful_wait_;
  Stall stall_ = Stall::none;
};

// What a client makes of these facts. A member without a vote serves like any other.
inline NodeReport report_of(bool is_stalled, bool knows_leader, bool lacks_more_than_vote, Seq delivered,
                            bool hears_quorum) {
  const Trouble trouble = is_stalled ? Trouble::stalled : knows_leader ? Trouble::none : Trouble::no_leader;
  return {.trouble = trouble,
          .serves = trouble == Trouble::none && !lacks_more_than_vote,
          .delivered = delivered,
          .hears_quorum = hears_quorum};
}

}  // namespace core
