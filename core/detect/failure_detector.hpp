// The failure detector for all peers: which of them this node hears, which of them hear it, and when the next one will
// be suspected. Each peer has a deadline, computed from the gaps between its heartbeats: so one timer is enough and
// nothing is polled. Knows no leaders and epochs.
#pragma once

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/member_set.hpp"
#include "core/detect/arrivals.hpp"
#include "core/group/config.hpp"

namespace core {

// The silence after which a peer with these gaps is suspected: fixed_timeout, or the time at which phi crosses the
// threshold: mean + acceptable pause + k deviations, k in millionths.
Duration bound_of(const GapStatistics& arrivals, const Timing& timing, std::int64_t k);
// No gaps give a longer one.
Duration longest_bound(const Timing& timing, std::int64_t k);

class FailureDetector {
 public:
  FailureDetector() = default;
  FailureDetector(const Config& config, Member self, std::int64_t k);

  void start(const Config& config, Instant now);

  // Any message is a sign of life; only the gaps between heartbeats are samples. True if the peer was suspected until
  // now.
  bool on_message(const Config& config, Instant now, Member peer, bool heartbeat);
  void set_hears_me(Member peer, bool hears_me) {
    if (peers_[peer].hears_me != hears_me) set_directions(peer, hears(peer), hears_me);
  }
  // The connection broke, or the deadline has come. True if the peer was not suspected until now.
  bool suspect(Member peer);
  // Suspects no peer before `until`, and the current gaps are no samples: this node was asleep itself.
  void suppress_until(Instant until) {
    not_before_ = until;
    for (Peer& peer : peers_) peer.last_heartbeat = Instant::never();
  }
  // Suspects all peers whose deadline has come and calls `suspected(peer, silence)` for each; changes due().
  void on_timer(const Config& config, Instant now, auto&& suspected) {
    due_ = Instant::never();
    for (Member peer = 0; peer < peers_.size(); ++peer) {
      if (peer == self_ || peers_[peer].suspected) continue;
      if (due_ <= earliest_deadline_of(peer)) continue;  // another peer is due before
      const Instant deadline = deadline_of(config, peer);
      if (deadline > now) {
        due_ = std::min(due_, deadline);
      } else if (suspect(peer)) {
        suspected(peer, now - peers_[peer].last);
      }
    }
  }

  // A message from `peer` comes next: prefetches the memory that it will need.
  void prefetch(Member peer) const {
    prefetch_all_of(peers_[peer]);
    windows_.prefetch(peer);
    hears_.prefetch(peer), two_way_.prefetch(peer);
  }

  [[nodiscard]] Instant due() const { return due_; }
  [[nodiscard]] bool suspects(Member peer) const { return peers_[peer].suspected; }
  [[nodiscard]] bool hears(Member peer) const { return peer < peers_.size() && peers_[peer].heard; }
  [[nodiscard]] const MemberSet& hears() const { return hears_; }
  [[nodiscard]] bool two_way(Member peer) const { return hears(peer) && peers_[peer].hears_me; }
  // The number of these members with a link that works both ways, this node included if it is one of them.
  [[nodiscard]] std::size_t two_way_count(const MemberSet& voters) const {
    return (voters.has(self_) ? 1 : 0) + two_way_.count_common(voters);
  }
  // The number of all other members without such a link.
  [[nodiscard]] std::size_t broken_links() const { return broken_links_; }
  [[nodiscard]] std::int64_t deviations() const { return k_; }
  // The bound for a peer whose heartbeats are regular.
  [[nodiscard]] Duration regular_bound() const { return regular_bound_; }
  // A gap longer than that measures an outage. As a sample it would make the deadlines of a peer with few samples many
  // times longer. So would a short gap, which tells nothing of how late a heartbeat can be: an extra heartbeat has come
  // between two regular ones, or several have waited somewhere and come at once.
  [[nodiscard]] bool is_sample(Duration gap) const { return gap >= shortest_sample_ && gap <= regular_bound_; }
  [[nodiscard]] Instant last_heard(Member peer) const { return peers_[peer].last; }
  [[nodiscard]] const GapStatistics& arrivals(Member peer) const { return peers_[peer].arrivals; }

  static void fields(auto& m, auto&& visit) {
    visit("windows", m.windows_), visit("peers", m.peers_), visit("not_before", m.not_before_), visit("due", m.due_);
  }

 private:
  struct Peer {
    Instant last;            // when its last message came
    Instant last_heartbeat;  // when that came; never: none since it was suspected
    GapStatistics arrivals;
    bool suspected = false, heard = false, hears_me = false;
    static void fields(auto& m, auto&& visit) {
      visit("last_heard", m.last), visit("last_heartbeat", m.last_heartbeat), visit("suspected", m.suspected);
      visit("heard", m.heard), visit("hears_me", m.hears_me), visit("arrivals", m.arrivals);
    }
  };

  void set_directions(Member peer, bool heard, bool hears_me);
  [[nodiscard]] Instant deadline_of(const Config& config, Member peer) const;
  // Not later than the deadline, and computed in a tenth of the time.
  [[nodiscard]] Instant earliest_deadline_of(Member peer) const {
    return peers_[peer].last + std::min(peers_[peer].arrivals.mean() + least_beyond_mean_, longest_bound_);
  }

  Member self_ = kNobody;
  std::int64_t k_ = 0;
  Duration shortest_sample_, regular_bound_;
  Duration least_beyond_mean_, longest_bound_;
  GapWindows windows_;
  std::vector<Peer> peers_;
  Instant not_before_;
  Instant due_ = Instant::never();
  // These follow from peers_. A heartbeat that brings no news leaves them alone: in a large group they are not cached.
  std::size_t broken_links_ = 0;
  MemberSet hears_, two_way_;
};

}  // namespace core
