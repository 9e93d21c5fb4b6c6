#include "core/detect/failure_detector.hpp"

#include <algorithm>

#include "core/detect/phi.hpp"

namespace core {

namespace {

// `k` millionths of `deviation`.
Duration times(Duration deviation, std::int64_t k) {
  return {deviation.ns / 1'000 * k / 1'000};
}

}  // namespace

// No sample is longer than the bound for regular heartbeats (is_sample), so a limit a quarter above that bound is
// enough. Without it, one long gap among few samples would make the bound several times longer.
Duration bound_of(const GapStatistics& arrivals, const Timing& timing, std::int64_t k) {
  if (timing.detector == DetectorKind::fixed) return timing.fixed_timeout;
  const auto [mean, deviation] = expected_silence(arrivals, timing);
  return std::min(mean + times(deviation, k), longest_bound(timing, k));
}

Duration longest_bound(const Timing& timing, std::int64_t k) {
  if (timing.detector == DetectorKind::fixed) return timing.fixed_timeout;
  const Duration deviation = std::max(timing.heartbeat_interval / 4, timing.phi_min_stddev);
  return (timing.heartbeat_interval + timing.phi_acceptable_pause + times(deviation, k)) / 4 * 5;
}

FailureDetector::FailureDetector(const Config& config, Member self, std::int64_t k)
    : self_{self},
      k_{k},
      shortest_sample_{config.timing.heartbeat_interval - config.timing.heartbeat_interval / 4},
      regular_bound_{bound_of(Arrivals{config.timing.heartbeat_interval}, config.timing, k)},
      least_beyond_mean_{config.timing.phi_acceptable_pause + times(config.timing.phi_min_stddev, k)},
      longest_bound_{longest_bound(config.timing, k)},
      windows_{config.timing.heartbeat_interval, config.size()},
      peers_(config.size(), {{}, {}, windows_.first_statistics()}),
      broken_links_{config.size() - 1},
      hears_{config.size()},
      two_way_{config.size()} {}

void FailureDetector::start(const Config& config, Instant now) {
  for (std::size_t i = 0; i < peers_.size(); ++i) {
    peers_[i].last = now;
    peers_[i].last_heartbeat = Instant::never();
    peers_[i].suspected = !config.members[i].founder;  // a member that joins later is not there yet
  }
  due_ = now;
}

bool FailureDetector::on_message(const Config& config, Instant now, Member peer, bool heartbeat) {
  Peer& p = peers_[peer];
  p.last = now;
  if (!p.heard) set_directions(peer, true, p.hears_me);
  const bool back = std::exchange(p.suspected, false);
  if (back) due_ = std::min(due_, deadline_of(config, peer));
  if (!heartbeat) return back;
  if (p.last_heartbeat != Instant::never() && is_sample(now - p.last_heartbeat))
    windows_.add(peer, p.arrivals, now - p.last_heartbeat, config.timing.phi_window);
  p.last_heartbeat = now;
  // More regular gaps shorten the deadline of the peer, which may now be the first.
  if (now + std::min(least_beyond_mean_, longest_bound_) >= due_) return back;  // whatever its gaps are
  if (earliest_deadline_of(peer) < due_) due_ = std::min(due_, deadline_of(config, peer));
  return back;
}

void FailureDetector::set_directions(Member peer, bool heard, bool hears_me) {
  if (two_way(peer)) ++broken_links_;
  peers_[peer].heard = heard, peers_[peer].hears_me = hears_me;
  if (two_way(peer)) --broken_links_;
  heard ? hears_.insert(peer) : hears_.erase(peer);
  two_way(peer) ? two_way_.insert(peer) : two_way_.erase(peer);
}

bool FailureDetector::suspect(Member peer) {
  Peer& p = peers_[peer];
  p.last_heartbeat = Instant::never();
  set_directions(peer, false, false);
  return !std::exchange(p.suspected, true);
}

Instant FailureDetector::deadline_of(const Config& config, Member peer) const {
  return std::max(peers_[peer].last + bound_of(peers_[peer].arrivals, config.timing, k_), not_before_);
}

}  // namespace core
