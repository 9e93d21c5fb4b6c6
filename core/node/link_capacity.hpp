// A leader sends every entry to all others. If its links are too thin for that, another node may do better: this part
// notices it, and finds out by a trial, since the links of a follower are idle and show nothing by themselves.
//
// A saturated leader tells in its heartbeats how much a quorum takes from it. The next in line sends to the other
// voters what the leader moves in two heartbeat intervals, and relieves the leader only if that occupies the links to a
// quorum for at most half an interval. So under a load that is too high for everybody nothing changes. The old leader
// tries its own links in the same way before it leads again. How far away the others are does not matter: an empty
// probe goes ahead, and what counts is how long after it the full one is answered (a packet pair: Keshav, SIGCOMM
// 1991).
#pragma once

#include <algorithm>
#include <map>

#include "core/node/context.hpp"
#include "core/node/replicated_log.hpp"

namespace core {

class LinkCapacity {
 public:
  // With each heartbeat of a leader. `saturated`: its entries wait in queues (Sequencer::is_saturated).
  void on_leading(const Context& c, const ReplicatedLog& log, bool saturated);
  // With each heartbeat of a node that follows. `waiting`: the bytes of its own undecided events. They are load, too,
  // and its thin links may be just what keeps them from being committed.
  void on_following(const Context& c, const ReplicatedLog& log, std::uint64_t waiting = 0);
  // So many bytes per second a quorum takes from this saturated leader, at most; 0: its links carry the load.
  [[nodiscard]] std::uint64_t rate() const { return rate_; }
  // Too few have answered a claim of this node in time. Until a quorum answers a probe before the next one is due, it
  // takes its links for bad; but after some minutes it may claim again, since perhaps nobody can answer one.
  void on_claim_unanswered(const Context& c) {
    thin_rate_ = std::max(thin_rate_, kUnanswered);
    unanswered_until_ = c.now + c.config.timing.election_timeout * 100;
  }
  // At this rate it was saturated when it last led, and no trial has gone better since; 0: nothing is known against its
  // links.
  [[nodiscard]] std::uint64_t thin_rate() const { return thin_rate_; }
  // What its links must carry before it leads again: twice the present load, if that is less.
  [[nodiscard]] std::uint64_t needed_rate() const { return std::min(thin_rate_, load_ * 2 + 1); }

  // PROBE to these voters, unless one was sent lately.
  void probe(const Context& c, std::uint64_t rate, const MemberSet& voters);
  // True: a quorum took the probe four times as fast as the rate. After an unanswered claim, any answer will do.
  bool on_probe_ack(const Context& c, Member from, const ProbeAck& m, std::size_t quorum);

  static void fields(auto& m, auto&& visit) {
    visit("rate", m.rate_), visit("thin_rate", m.thin_rate_), visit("since", m.since_), visit("open", m.open_),
        visit("moved", m.moved_);
    visit("counted", m.counted_), visit("load", m.load_), visit("probed", m.probed_), visit("empty", m.empty_),
        visit("taken", m.taken_), visit("unanswered_until", m.unanswered_until_);
  }

 private:
  static constexpr int kSeveral = 5;               // heartbeats
  static constexpr std::uint64_t kUnanswered = 1;  // in place of a rate

  std::uint64_t count_committed(const ReplicatedLog& log);

  std::uint64_t rate_ = 0, thin_rate_ = 0;
  Instant since_ = Instant::never();  // it has been saturated
  int open_ = kSeveral;               // heartbeats since it was last saturated; more are not counted
  std::uint64_t moved_ = 0;           // bytes that were committed since then
  Seq counted_ = 0;                   // up to here
  std::uint64_t load_ = 0;            // bytes per second that are committed, as long as it is of interest; falls slowly
  Instant unanswered_until_;
  Instant probed_;                   // the last PROBE
  std::map<Member, Instant> empty_;  // when the peer's answer to the empty one came
  MemberSet taken_;                  // the full one, by these peers, in time
};

}  // namespace core
