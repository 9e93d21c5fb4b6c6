#include "sim/judge/expectations/detector.hpp"

#include <algorithm>
#include <utility>

namespace sim {

using core::Kind;

namespace {

// Nearest-rank percentile. REQUIRES: sorted, not empty.
Duration percentile(const std::vector<Duration>& sorted, std::size_t percent) {
  return sorted[(sorted.size() * percent + 99) / 100 - 1];
}

}  // namespace

void DetectorMeter::on(const core::Record& record) {
  switch (record.kind) {
    case Kind::suspect:
      on_suspect(record);
      break;
    case Kind::trust:
      if (record.peer >= peers_.size() || !peers_[record.peer].accusers.has(record.node)) break;
      peers_[record.peer].accusers.erase(record.node);
      ++flaps_;
      break;
    case Kind::crash:
    case Kind::pause:
      if (run_.nodes.live(record.node)) peers_[record.node] = {.left = record.left};
      break;
    case Kind::start:
    case Kind::restart:
      for (Peer& peer : peers_) peer.accusers.erase(record.node);  // a new process suspects nobody
      [[fallthrough]];
    case Kind::resume:
      peers_[record.node] = {.runs_since = record.at};
      break;
    default:
      break;
  }
}

void DetectorMeter::on_suspect(const core::Record& record) {
  if (record.peer >= peers_.size() || !run_.nodes.live(record.node)) return;
  Peer& peer = peers_[record.peer];
  if (peer.left) return;
  const core::Link link{record.peer, record.node};
  const core::Instant since = silent_since(link);
  if (since != core::Instant::never()) {
    peer.detected.resize(peers_.size(), core::Instant::never());
    const bool is_first = std::exchange(peer.detected[record.node], since) != since;
    if (is_first && peers_[record.node].runs_since <= since) delays_.push_back(record.at - since);
  } else if (run_.connectivity.open(link) && run_.nodes.live(record.peer)) {
    peer.accusers.insert(record.node);
    false_suspicions_.push_back(record);
  }
}

core::Instant DetectorMeter::silent_since(core::Link link) const {
  const bool is_stopped = run_.nodes.stopped(link.from);
  return std::min({is_stopped ? run_.nodes.stopped_at(link.from) : core::Instant::never(),
                   run_.connectivity.closed_since(link), run_.conditions.loses_all_since(link)});
}

DetectorReport DetectorMeter::report() const {
  DetectorReport report;
  report.detections = delays_.size();
  report.false_suspicions = false_suspicions_.size();
  report.flaps = flaps_;
  if (delays_.empty()) return report;
  std::vector<Duration> sorted = delays_;
  std::sort(sorted.begin(), sorted.end());
  report.p50 = percentile(sorted, 50);
  report.p99 = percentile(sorted, 99);
  report.max = sorted.back();
  return report;
}

}  // namespace sim
