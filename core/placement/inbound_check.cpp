#include "core/placement/inbound_check.hpp"

#include <algorithm>

namespace core {
namespace {

constexpr std::uint32_t kLongWait = 3;       // heartbeats
constexpr std::uint32_t kConfirmedFor = 12;  // heartbeats
constexpr std::size_t kBacklog = 5;          // events; fewer may only wait behind an old queue
constexpr std::uint32_t kBurst = 24;
constexpr std::uint32_t kAnswersOfPeers = 19;
constexpr std::uint32_t kAnswersOfLeader = 12;

}  // namespace

// An event needs two round trips. A single large one is no lasting load.
void InboundCheck::on_heartbeat(const Timing& timing, const Outbox& outbox, bool excused, Duration pace) {
  const Event* oldest = outbox.empty() || excused ? nullptr : outbox.pending().front().get();
  const bool waits =
      oldest != nullptr && oldest->id.number <= timed_ && (!is_large(*oldest) || outbox.bytes() > size_of(*oldest) * 2);
  if (waits) ++waited_;
  const bool too_long = timing.heartbeat_interval * waited_ >= timing.heartbeat_interval * 2 + pace * 3;
  if (waits && too_long && outbox.pending().size() >= kBacklog) overdue_ = std::min(overdue_ + 1, kLongWait);
  if (!waits) {
    if (!too_long) overdue_ = 0;
    timed_ = outbox.next_number() - 1;
    waited_ = 0;
  }
  complains_ = complains_ && overdue_ > 0;
  confirmed_ = std::max(confirmed_, 1U) - 1;
}

void InboundCheck::on_confirmed() {
  confirmed_ = kConfirmedFor;
}

// Half of a burst carries the load of one heartbeat interval, and must reach the leader at twice the rate of the load.
void InboundCheck::probe(const Context& c, Member leader, const MemberSet& voters, std::uint64_t load,
                         bool peer_complains) {
  const bool waits = overdue_ == kLongWait && !complains_;
  if (c.now < next_trial_ || !(waits || peer_complains)) return;
  const Timing& timing = c.config.timing;
  const std::uint64_t wanted = (load / kAnswersOfLeader) + 1;
  const std::uint64_t padding = std::min(wanted, LinkTrial::kMostPadding);
  next_trial_ = c.now + timing.election_timeout;
  if (waits) {
    MemberSet peers = voters;
    peers.erase(leader);
    spread_.reset();
    c.send(leader, Probe{c.now, {}}, After::nothing);
    trial_.emplace(c, LinkTrial::Demand{timing.heartbeat_interval, kBurst, kAnswersOfPeers, padding}, peers);
    return;
  }
  MemberSet only_leader{c.config.size()};
  only_leader.insert(leader);
  const auto bytes = static_cast<std::int64_t>(padding + size_of(Message{.from = c.self, .body = Probe{}}));
  const Duration sending = timing.heartbeat_interval / 2 / static_cast<std::int64_t>(wanted) * bytes;
  spread_ = std::max(sending, timing.heartbeat_interval / 8);  // less could be jitter, or a busy CPU
  first_answer_ = Instant::never();
  trial_.emplace(c, LinkTrial::Demand{timing.election_timeout, kBurst, kAnswersOfLeader, padding}, only_leader);
}

// Latency and loss hardly spread the answers. The leader's own trials show those.
void InboundCheck::on_probe_ack(Instant now, Member from, const ProbeAck& m, std::size_t quorum) {
  if (!trial_) return;
  if (m.bytes == 0 && m.sent == trial_->begun()) return trial_.reset();  // the leader was first: there is no queue
  const bool passed = trial_->on_answer(now, from, m, spread_ ? 2 : quorum);
  if (!trial_->answers().empty()) first_answer_ = std::min(first_answer_, now);
  if (!passed) return;
  trial_.reset();
  if (spread_ && now - first_answer_ > *spread_) on_confirmed();
  if (spread_) return;
  complains_ = true;
  next_trial_ = now;  // a peer may complain too
}

}  // namespace core
