// The epoch of a node: which one it has promised, which claimant has its vote, which leader it follows and trusts.
// It knows no roles and starts no elections: what a report changes is returned, and the node acts on it.
#pragma once

#include <utility>

#include "core/detect/failure_detector.hpp"
#include "core/elect/epoch_limit.hpp"
#include "core/step/context.hpp"

namespace core {

// The leader followed, oneself included. It is trusted while its heartbeat counter keeps growing, whichever peer
// reports it: one bad link deposes no leader, and a process that is merely alive is not thereby trusted.
struct FollowedLeader {
  Member leader = kNobody;
  Epoch epoch = 0;
  std::uint64_t heartbeat_count = 0;  // highest of that epoch known
  std::uint64_t relay_sequence = 0;   // highest that came over links that work both ways (as in DSDV)
  Member next_hop = kNobody;          // the peer that reported it first
  std::uint64_t direct_sequence = 0;  // highest that came from the leader itself, since this node follows it
  bool trusted = false;
  bool doubted = false;                            // by another member, since the counter last grew
  std::uint64_t min_heartbeat_to_trust_again = 0;  // after suspicion, for counters that others report
  bool seen_alive = false;                         // the counter has grown since this node follows it
  Instant grown{};                                 // when the counter last grew
  Arrivals gaps{};                                 // between growths
  Instant suppressed_until{};                      // trust does not run out before this: this node was asleep itself

  static void fields(auto& m, auto&& visit) {
    visit("leader", m.leader), visit("epoch", m.epoch), visit("heartbeat_count", m.heartbeat_count),
        visit("relay_sequence", m.relay_sequence), visit("next_hop", m.next_hop),
        visit("direct_sequence", m.direct_sequence), visit("trusted", m.trusted), visit("doubted", m.doubted),
        visit("min_heartbeat_to_trust_again", m.min_heartbeat_to_trust_again);
    visit("seen_alive", m.seen_alive), visit("grown", m.grown), visit("gaps", m.gaps);
    visit("suppressed_until", m.suppressed_until);
  }
};

// A peer says that `leader` leads `epoch` and has counted its heartbeats to `heartbeat_count`. kNobody: the peer no
// longer trusts that leader.
struct LeaderReport {
  Member leader = kNobody;
  Epoch epoch = 0;
  std::uint64_t heartbeat_count = 0;
  bool direct = false;  // the leader itself reports it
};

// What a report means for this node.
enum class LeaderNews : std::uint8_t {
  none,
  trust_again,  // the followed leader is back
  new_leader    // follow it
};

class EpochState {
 public:
  // If so many more heartbeats of the leader have come by way of others, its own link to this node has a long queue.
  // Then messages to it take a detour.
  static constexpr std::uint64_t kLateHeartbeats = 10;

  EpochState(Epoch promised, Member vote)
      : promised_{promised}, vote_{vote}, highest_known_{promised}, limit_{promised} {}

  [[nodiscard]] Epoch promised() const { return promised_; }            // durable: no lower epoch is obeyed
  [[nodiscard]] Member vote() const { return vote_; }                   // durable: the claimant that has its vote in it
  [[nodiscard]] Epoch highest_known() const { return highest_known_; }  // promised by any node
  [[nodiscard]] Epoch closed() const { return closed_; }                // highest epoch whose leader has stepped down
  [[nodiscard]] const FollowedLeader& followed() const { return followed_; }
  // The leader that it trusts, itself included, or kNobody.
  [[nodiscard]] Member leader() const { return followed_.trusted ? followed_.leader : kNobody; }

  void promise(const Context& c, Epoch epoch, Member vote);
  bool admits(Epoch epoch, Instant now) { return limit_.admits(epoch, now); }
  void observe(Epoch epoch) { highest_known_ = std::max(highest_known_, epoch); }
  void close(Epoch epoch) { closed_ = std::max(closed_, epoch); }
  void skip(Epoch count) { closed_ = highest_known_ += count; }  // they count as over

  // Changes what is known of the followed leader; what else follows is returned.
  LeaderNews on_report(const Context& c, const FailureDetector& peers, const LeaderReport& report, bool leads);
  // A peer with a two-way link knows this heartbeat over two-way links alone: the first to do so is the next hop.
  void on_relay(Member peer, Epoch epoch, std::uint64_t relay_sequence);

  void follow(const Context& c, Member leader, Epoch epoch, std::uint64_t heartbeat_count);  // not trusted yet
  void lead(const Context& c);  // the epoch promised to itself
  void count_heartbeat(const Context& c) {
    check(leader() == c.self, "only a leader counts its heartbeats");
    ++followed_.heartbeat_count;
  }
  void trust() { followed_.trusted = true; }
  void distrust() { followed_.trusted = false; }
  // By its own evidence: an old counter that others still report does not win trust back.
  void suspect() { followed_.min_heartbeat_to_trust_again = followed_.heartbeat_count + 2; }
  // Another member has given the leader up. The gaps of the past may have made this node more patient: now silence for
  // the usual time is enough.
  void doubt(const Context& c, const FailureDetector& peers);
  // It trusts a leader of which it has heard, but no sign of life came in the time of a few heartbeats. So those that
  // follow this leader for longer know better: the leader may have been silent long before.
  [[nodiscard]] bool trusts_hearsay(const Context& c) const;
  void forget_leader() {
    const Instant until = followed_.suppressed_until;
    followed_ = {};
    followed_.suppressed_until = until;
  }
  void suppress_until(Instant until) { followed_.suppressed_until = until; }

  [[nodiscard]] Instant trust_ends(const Context& c, const FailureDetector& peers) const;
  // The leader if they hear each other in time, else the neighbour with the newest relay_sequence, so there is no loop
  // (Perkins, Bhagwat: "Highly dynamic destination-sequenced distance-vector routing", SIGCOMM 1994).
  [[nodiscard]] Member next_hop(Member self, const FailureDetector& peers) const {
    const bool in_time = followed_.relay_sequence <= followed_.direct_sequence + kLateHeartbeats;
    if (!followed_.trusted || followed_.leader == self || (in_time && peers.two_way(followed_.leader))) return leader();
    const bool relayed = followed_.next_hop != kNobody && peers.two_way(followed_.next_hop);
    return relayed ? followed_.next_hop : followed_.leader;
  }

  // A `leader` fact, if it has changed.
  void log_leader(const Context& c);

  static void fields(auto& m, auto&& visit) {
    visit("promised", m.promised_), visit("vote", m.vote_), visit("followed", m.followed_);
    visit("highest_known", m.highest_known_), visit("closed", m.closed_);
  }

 private:
  Epoch promised_;
  Member vote_;
  Epoch highest_known_;
  EpochLimit limit_;
  Epoch closed_ = 0;
  FollowedLeader followed_;
  std::pair<Member, Epoch> logged_{kNobody, 0};
};

}  // namespace core
