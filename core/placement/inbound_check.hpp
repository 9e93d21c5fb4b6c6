// Whether the links towards the leader are too thin for the load. If only a few nodes submit, only their links fill,
// and the leader's pace stays good. So a follower whose events keep waiting *complains*, once its links to the other
// voters have carried the load. Those then time a burst to the leader, and *confirm* that it arrives too slowly.
#pragma once

#include <optional>

#include "core/order/outbox.hpp"
#include "core/placement/link_trial.hpp"

namespace core {

class InboundCheck {
 public:
  static constexpr std::uint64_t kComplaint = 1;  // as the `rate` of a heartbeat

  // With each heartbeat of a follower. `excused`: its events wait for a cause, or for this node. `pace`: the leader's.
  void on_heartbeat(const Timing& timing, const Outbox& outbox, bool excused, Duration pace);
  // Sends a burst, if one is due. `load`: bytes per heartbeat interval.
  void probe(const Context& c, Member leader, const MemberSet& voters, std::uint64_t load, bool peer_complains);
  void on_probe_ack(Instant now, Member from, const ProbeAck& m, std::size_t quorum);
  // By its own burst, or by a peer after its complaint.
  void on_confirmed();

  [[nodiscard]] bool complains() const { return complains_; }
  [[nodiscard]] bool finds_leader_slow() const { return confirmed_ > 0; }

 private:
  std::uint64_t timed_ = 0;  // the number of the event whose wait is measured
  // In heartbeats.
  std::uint32_t waited_ = 0;     // by that event
  std::uint32_t overdue_ = 0;    // by timed events, since the last one that was decided in time
  std::uint32_t confirmed_ = 0;  // for which the confirmation still holds
  bool complains_ = false;

  std::optional<LinkTrial> trial_;
  Instant next_trial_;
  std::optional<Duration> spread_;  // of a burst to the leader: the most from the first answer to the last needed one
  Instant first_answer_;
};

}  // namespace core
