#include "tools/runs/page/detector_history.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <utility>

#include "core/group/settings.hpp"

namespace tools {
namespace {

// A change by less than this part of the deviation moves phi by about a hundredth, and is left out.
constexpr std::int64_t kUnseenPart = 200;

// The table of phi, in deviations beyond the mean. At its end, phi is far above any threshold.
constexpr double kTableBegin = -4, kTableStep = 0.125;
constexpr int kTableSize = 160;

Json phi_table() {
  Json values = Json::array();
  for (int i = 0; i < kTableSize; ++i)
    values.push_back(std::round(core::phi(kTableBegin + i * kTableStep, 0, 1) * 1e4) / 1e4);
  return {{"from", kTableBegin}, {"step", kTableStep}, {"values", std::move(values)}};
}

double rate_of(const sim::Clock& clock) {
  return 1 + clock.drift_ppm() / 1e6;
}

core::Duration in_true_time(core::Duration span, double rate) {
  return {std::llround(static_cast<double>(span.ns) / rate)};
}

}  // namespace

DetectorHistory::DetectorHistory(const sim::RunFacts& run) : run_{run} {
  const sim::Scenario& scenario = run.scenario;
  for (core::Member member = 0; member < scenario.group.size(); ++member) {
    const auto own = scenario.own_settings.find(member);
    nodes_.emplace_back(own == scenario.own_settings.end() ? scenario.group : own->second);
  }
  for (const auto& [member, own] : scenario.own_settings)
    for (core::Member peer = 0; peer < nodes_.size(); ++peer) {
      if (core::difference(settings_of(own), settings_of(nodes_[peer].config)).empty()) continue;
      nodes_[member].refused.insert(peer);
      nodes_[peer].refused.insert(member);
    }
}

void DetectorHistory::on(const core::Record& record) {
  using core::Kind;
  if (is_stopped_) return;
  if (record.kind == Kind::fault || record.kind == Kind::heal) return on_fault(record);
  if (record.node >= nodes_.size()) return;
  Observer& node = nodes_[record.node];
  if (record.kind == Kind::start || record.kind == Kind::restart) return node.on_start(record.node, record.at);
  if (!node.detector) return;
  const core::Instant now = node.clock.at(record.at);
  const core::Member peer = record.peer;
  const bool is_heartbeat = record.type == core::MessageType::heartbeat;
  if (record.kind == Kind::resume) node.has_resumed = true;
  if (record.kind == Kind::send && is_heartbeat) node.on_heartbeat_sent(now);
  if (peer >= nodes_.size() || peer == record.node) return;
  if (record.kind == Kind::recv && (!node.refused.contains(peer) || record.type == core::MessageType::settings)) {
    node.detector->on_message(node.config, now, peer, is_heartbeat);
    node.heard[peer] = record.at;
    if (is_heartbeat) node.note(peer, rate_of(node.clock), node.told[peer].deviation / kUnseenPart);
  } else if (record.kind == Kind::suspect) {
    node.detector->suspect(peer);
    const core::Duration measured = now - node.detector->last_heard(peer), silence = record.at - node.heard[peer];
    // Noted exactly, and at the clock's mean rate during this silence, so that the plot has the phi of this record.
    if (measured.ns > 0) node.note(peer, static_cast<double>(measured.ns) / static_cast<double>(silence.ns));
  }
}

void DetectorHistory::on_fault(const core::Record& record) {
  for (core::Member member = 0; member < nodes_.size(); ++member) {
    sim::Clock& clock = nodes_[member].clock;
    const std::int32_t drift = run_.conditions.drift_ppm(member);
    if (drift != clock.drift_ppm()) clock.set_drift(record.at, drift);
  }
}

void DetectorHistory::Observer::on_start(core::Member self, core::Instant at) {
  if (config.timing.detector == core::DetectorKind::fixed) return;
  detector.emplace(config, self, core::deviations_at(config.timing.phi_threshold_milli)).start(config, clock.at(at));
  heard.assign(config.size(), at);
  told.resize(config.size(), first());
  for (core::Member peer = 0; peer < config.size(); ++peer) note(peer, rate_of(clock));
}

// A trace does not say when timers ran. After a pause, the first heartbeat shows that, and how late they were.
void DetectorHistory::Observer::on_heartbeat_sent(core::Instant now) {
  const core::Duration interval = config.timing.heartbeat_interval;
  const core::Duration asleep = now - (std::exchange(heartbeat_sent, now) + interval);
  if (std::exchange(has_resumed, false) && asleep > interval) detector->suppress_until(now);
}

void DetectorHistory::Observer::note(core::Member peer, double rate, core::Duration tolerance) {
  const core::ExpectedSilence own = expected_silence(detector->arrivals(peer), config.timing);
  const core::ExpectedSilence now{in_true_time(own.mean, rate), in_true_time(own.deviation, rate)};
  const core::Duration mean = now.mean - told[peer].mean, deviation = now.deviation - told[peer].deviation;
  if (std::max(std::abs(mean.ns), std::abs(deviation.ns)) <= tolerance.ns) return;
  told[peer] = now;
  changes.push_back({heard[peer], peer, now});
}

core::ExpectedSilence DetectorHistory::Observer::first() const {
  return expected_silence(core::Arrivals{config.timing.heartbeat_interval}, config.timing);
}

Json DetectorHistory::json() const {
  Json nodes = Json::array();
  for (const Observer& node : nodes_) nodes.push_back(node.json());
  return {{"phi", phi_table()}, {"nodes", std::move(nodes)}};
}

Json DetectorHistory::Observer::json() const {
  Json peers = Json::array(), numbers = Json::array();
  for (const core::Member peer : refused) peers.push_back(peer);
  if (config.timing.detector == core::DetectorKind::fixed)
    return {{"refused", std::move(peers)}, {"timeout", config.timing.fixed_timeout.ns}};
  for (const auto& [at, peer, expected] : changes) {
    numbers.push_back(peer);
    for (const std::int64_t ns : {at.ns, expected.mean.ns, expected.deviation.ns}) numbers.push_back(ns / 1'000);
  }
  return {{"refused", std::move(peers)},
          {"threshold", config.timing.phi_threshold_milli / 1e3},
          {"first", {{"mean", first().mean.ns}, {"deviation", first().deviation.ns}}},
          {"changes", std::move(numbers)}};
}

}  // namespace tools
