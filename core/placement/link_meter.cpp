#include "core/placement/link_meter.hpp"

#include <algorithm>
#include <string>

namespace core {
namespace {

constexpr char kOneWayPadding = ' ';
constexpr char kBothWaysPadding = '<';

// The lag is that of the link, so probes wait for no disk.
void send_probe(const Context& c, Member to, Instant stamp, std::uint64_t bytes, char padding = kOneWayPadding) {
  c.send(to, Probe{stamp, std::string(bytes, padding)}, After::nothing);
}

}  // namespace

// An untimed, empty probe asks for a sign of life, which only a node with a working disk may give.
void answer_probe(const Context& c, Member from, const Probe& probe) {
  if (probe.padding.starts_with(kBothWaysPadding)) send_probe(c, from, Instant::never(), probe.padding.size());
  if (probe.sent != Instant::never())
    c.send(from, ProbeAck{probe.sent, probe.padding.size()}, After::nothing);
  else if (probe.padding.empty())
    c.send(from, ProbeAck{probe.sent, 0}, After::writes);
}

void LinkMeter::watch(const Context& c, Member peer, bool closely) {
  const Duration good = heartbeats(c.config, 1);
  const bool doubts_loss = missed_ || (closely && !is_clean()) || lag(c.config) - delay_ >= good;
  if (doubts_loss || delay_ >= good || c.now >= last_round_ + heartbeats(c.config, lag::kQuiet))
    send_round(c, peer, doubts_loss, {});
}

void LinkMeter::test(const Context& c, Member peer, ProbeLoad load) {
  send_round(c, peer, !is_clean(), load);
}

// A link with a queue gets no more than it takes to see when the queue is gone. Bursts are two round trips
// apart, or on a very thin link they would cause the lag that they measure.
// The times in the datagrams differ by a nanosecond each, so that an answer which comes twice counts once.
void LinkMeter::send_round(const Context& c, Member peer, bool doubts_loss, ProbeLoad load) {
  const bool queued = delay_ > heartbeats(c.config, lag::kSlow);
  const bool bursts = doubts_loss && !queued && c.now >= last_burst_ + round_trip_ * lag::kPatience;
  if (bursts) last_burst_ = c.now;
  open_.push_back({c.now, bursts ? std::size_t{lag::kBurst} : 1});
  for (std::size_t i = 0; i < open_.back().datagrams; ++i)
    send_probe(c, peer, c.now - Duration{static_cast<std::int64_t>(i)}, 0);

  std::uint64_t left = queued ? 0 : std::min(load.bytes, lag::kProbeBytes * lag::kBurst);
  while (left > 0) {
    const std::uint64_t bytes = std::min(left, lag::kProbeBytes);
    send_probe(c, peer, Instant::never(), bytes, load.both_ways ? kBothWaysPadding : kOneWayPadding);
    left -= bytes;
  }
  for (int i = 0; i < (bursts ? lag::kMarkers : 1); ++i) send_probe(c, peer, c.now, 1);
  first_round_ = std::min(first_round_, c.now);
  last_round_ = c.now;
  waits_since_ = std::min(waits_since_, c.now);
}

void LinkMeter::on_answer(const Context& c, const ProbeAck& ack) {
  if (ack.sent > last_round_) return;
  if (ack.bytes == 0) {
    for (Round& round : open_)
      if (ack.sent <= round.sent && ack.sent > round.sent - Duration{lag::kBurst})
        round.answered.set(static_cast<std::size_t>((round.sent - ack.sent).ns));
  } else if (ack.sent > last_echoed_ && ack.sent >= first_round_) {
    const Duration trip = std::min(c.now - ack.sent, heartbeats(c.config, lag::kLost));
    longest_trip_ = std::max(trip, longest_trip_.value_or(trip));
    shortest_trip_ = std::min(trip, shortest_trip_.value_or(trip));
    last_echoed_ = ack.sent;
    waits_since_ = ack.sent == last_round_ ? Instant::never() : ack.sent + heartbeats(c.config, 1);
  }
}

// A datagram is lost if it has no answer after twice the round trip, and the connection shows that no queue holds it.
void LinkMeter::update(const Context& c) {
  round_trip_ = longest_trip_.value_or(round_trip_);
  longest_trip_.reset();
  delay_ = std::max(round_trip_, c.now - std::min(waits_since_, c.now));
  update_sure_delay(c);
  const auto is_over = [&](const Round& round) {
    const Duration patience =
        last_echoed_ < round.sent ? heartbeats(c.config, lag::kLost) : round_trip_ * lag::kPatience;
    return round.answered.count() == round.datagrams || c.now >= round.sent + patience;
  };
  while (!open_.empty() && is_over(open_.front())) {
    count(open_.front());
    open_.erase(open_.begin());
  }
}

// A lost probe leaves only the last round unanswered. Over TCP, it holds up the connection once, for a short time.
void LinkMeter::update_sure_delay(const Context& c) {
  sure_delay_ = waits_since_ == last_round_ ? round_trip_ : delay_;
  const Duration interval = heartbeats(c.config, 1);
  if (delay_ < shortest_trip() + interval / 2)
    last_prompt_ = c.now;
  else if (delay_ <= shortest_trip() * 2 + lag::kTcpRepeat && c.now <= last_prompt_ + lag::kTcpRepeat + interval)
    sure_delay_ = shortest_trip();
}

// A round without any answer is more likely an outage than a sample of the loss.
void LinkMeter::count(const Round& round) {
  missed_ = round.answered.count() < round.datagrams;
  const std::size_t samples = round.answered.none() ? std::min(round.datagrams, lag::kOutage) : round.datagrams;
  for (std::size_t i = 0; i < samples; ++i) {
    losses_ <<= 1;
    losses_[0] = !round.answered[i];
    samples_ = std::min(samples_ + 1, lag::kSamples);
    clean_run_ = round.answered[i] ? std::min(clean_run_ + 1, lag::kSamples) : 0;
  }
  if (!is_clean()) return;
  losses_.reset();
  samples_ = clean_run_;
}

Duration LinkMeter::lag_with(const Config& config, int lost, int of) const {
  const Duration greatest = heartbeats(config, lag::kLost);
  return std::min(greatest, delay_ + greatest * lost / of);
}

Duration LinkMeter::lag(const Config& config) const {
  const auto lately = static_cast<int>((losses_ << (lag::kSamples - lag::kCleanRun)).count());
  return std::min(lag_with(config, lost(), std::max(samples_, lag::kFewSamples)),
                  lag_with(config, lately * lag::kRecentLoss, lag::kCleanRun));
}

Duration LinkMeter::sure_lag(const Config& config) const {
  return lag(config) - (delay_ - sure_delay_);
}

Duration LinkMeter::proven_lag(const Config& config, int handicap) const {
  if (is_clean()) return lag(config);
  return lag_with(config, lost() + handicap, samples_ + handicap);
}

}  // namespace core
