#include "core/elect/epoch_state.hpp"

#include <algorithm>

namespace core {

void EpochState::promise(const Context& c, Epoch epoch, Member vote) {
  c.large.forget_unsent();
  promised_ = epoch;
  vote_ = vote;
  observe(epoch);
  c.out.persist(PromiseMade{epoch, vote});
}

LeaderNews EpochState::on_report(const Context& c, const FailureDetector& peers, const LeaderReport& report,
                                 bool leads) {
  const auto& [leader, epoch, count, direct] = report;
  FollowedLeader& f = followed_;
  if (leader != kNobody && leader >= c.config.size()) return LeaderNews::none;
  if (epoch != f.epoch || epoch == 0) {
    const bool newer = epoch > f.epoch && epoch >= promised_ && epoch != closed_;
    return newer && leader != kNobody && leader != c.self ? LeaderNews::new_leader : LeaderNews::none;
  }
  if (leader != kNobody && leader != f.leader) {
    if (c.config.quorum == Quorum::majority) return LeaderNews::none;  // see core/node/lies.hpp
    return c.config.outranks(leader, f.leader) ? LeaderNews::new_leader : LeaderNews::none;
  }
  if (count <= f.heartbeat_count || leads) return LeaderNews::none;
  // ORDER has no counter. If that is all the node had, the first counter that a third node reports may be an old one.
  const bool grows = std::exchange(f.heartbeat_count, count) != 0 || direct;
  f.doubted = false;
  if (leader == kNobody || !grows) return LeaderNews::none;
  const bool awake = c.now >= f.suppressed_until;  // else the gap is this node's own sleep
  // A node begins to follow at any time between two heartbeats: the time until the first one is no gap.
  if (f.trusted && f.seen_alive && awake && peers.is_sample(c.now - f.grown))
    f.gaps.add(c.now - f.grown, c.config.timing.phi_window);
  f.grown = c.now;
  f.seen_alive = true;
  if (f.trusted) {
    c.timers.set(Timer::trust, trust_ends(c, peers));
    return LeaderNews::none;
  }
  const bool again = epoch >= promised_ && epoch != closed_ && (direct || count >= f.min_heartbeat_to_trust_again);
  return again ? LeaderNews::trust_again : LeaderNews::none;
}

void EpochState::doubt(const Context& c, const FailureDetector& peers) {
  if (!followed_.trusted || std::exchange(followed_.doubted, true)) return;
  c.timers.set(Timer::trust, std::max(c.now, trust_ends(c, peers)));
}

bool EpochState::trusts_hearsay(const Context& c) const {
  const Instant due = followed_.grown + c.config.timing.heartbeat_interval * 3;
  return followed_.trusted && !followed_.seen_alive && c.now >= std::max(due, followed_.suppressed_until);
}

void EpochState::on_relay(Member peer, Epoch epoch, std::uint64_t relay_sequence) {
  if (epoch != followed_.epoch) return;
  if (peer == followed_.leader) followed_.direct_sequence = std::max(followed_.direct_sequence, relay_sequence);
  if (relay_sequence <= followed_.relay_sequence) return;
  followed_.relay_sequence = relay_sequence;
  followed_.next_hop = peer;
}

void EpochState::follow(const Context& c, Member leader, Epoch epoch, std::uint64_t heartbeat_count) {
  followed_ = {.leader = leader,
               .epoch = epoch,
               .heartbeat_count = heartbeat_count,
               .direct_sequence = heartbeat_count,
               .grown = c.now,
               .gaps = Arrivals{c.config.timing.heartbeat_interval},
               .suppressed_until = followed_.suppressed_until};
}

void EpochState::lead(const Context& c) {
  follow(c, c.self, promised_, 1);
  trust();
}

Instant EpochState::trust_ends(const Context& c, const FailureDetector& peers) const {
  const Timing& timing = c.config.timing;
  Duration bound = bound_of(followed_.gaps, timing, peers.deviations());
  if (followed_.doubted) bound = std::min(bound, peers.regular_bound());
  return std::max(followed_.grown + bound + c.config.timing.heartbeat_interval, followed_.suppressed_until);
}

void EpochState::log_leader(const Context& c) {
  if (logged_ == std::pair{leader(), followed_.epoch}) return;
  logged_ = {leader(), followed_.epoch};
  c.out.fact(Record{.kind = Kind::leader, .node = c.self, .peer = leader(), .epoch = followed_.epoch});
}

}  // namespace core
