#include "sim/base/tcp/sender.hpp"

#include <algorithm>
#include <utility>

namespace sim::tcp {

using core::Instant;

// The oldest segment is repeated even if the window is full.
std::optional<Segment> Sender::next_segment(Instant now) {
  if (!is_idle() && unacked_.front().state == State::lost) return repeat(now, 0);
  if (in_flight_ >= window_) return std::nullopt;
  if (in_flight_ < unacked_.size()) {
    const auto lost = std::ranges::find(unacked_, State::lost, &Unacked::state);
    if (lost != unacked_.end()) return repeat(now, static_cast<std::size_t>(lost - unacked_.begin()));
  }
  if (sent_ == written_ || unacked_.size() >= kLargestWindow) return std::nullopt;
  const std::uint64_t begin = std::exchange(sent_, std::min<std::uint64_t>(written_, sent_ + kSegmentBytes));
  unacked_.push_back({{.begin = begin, .end = sent_}});
  return transmit(now, unacked_.back());
}

Segment Sender::transmit(Instant now, Unacked& segment) {
  segment.transmission = ++transmissions_;
  segment.sent = now;
  segment.state = State::in_flight;
  segment.dropped = false;
  ++in_flight_;
  if (&segment == &unacked_.front()) timeout_at_ = now + timeout_.after(timeouts_);
  return segment;
}

// Small segments that follow it travel in the same packet.
Segment Sender::repeat(Instant now, std::size_t index) {
  while (index + 1 < unacked_.size()) {
    const auto next = unacked_.begin() + static_cast<std::ptrdiff_t>(index + 1);
    if (next->state == State::sacked || next->end - unacked_[index].begin > kSegmentBytes) break;
    unacked_[index].end = next->end;
    leave_flight(*next, State::lost);
    unacked_.erase(next);
  }
  unacked_[index].repeated = true;
  repeats_since_ = std::min(repeats_since_, now);
  return transmit(now, unacked_[index]);
}

void Sender::leave_flight(Unacked& segment, State state) {
  if (segment.state == State::in_flight) --in_flight_;
  segment.state = state;
}

void Sender::on_dropped(const Segment& segment) {
  const auto found = std::ranges::lower_bound(unacked_, segment.begin, {}, &Segment::begin);
  if (found != unacked_.end() && found->transmission == segment.transmission) found->dropped = true;
}

// A selective acknowledgement settles all that was sent before the segment which it answers.
void Sender::on_ack(Instant now, const Ack& ack) {
  if (!is_idle() && unacked_.front().end <= ack.received) advance(now, ack);
  for (Unacked& segment : unacked_) {
    if (segment.transmission <= ack.transmission) {
      if (segment.dropped) reduce_window();
      leave_flight(segment, segment.dropped ? State::lost : State::sacked);
    } else if (!segment.repeated) {
      break;  // all behind it were sent later still
    }
  }
}

// After a lost acknowledgement, the measured round trip includes the wait for the next one.
void Sender::advance(Instant now, const Ack& ack) {
  const std::size_t used = in_flight_;
  std::size_t acked = 0;
  bool any_repeated = false;
  const Instant oldest = unacked_.front().sent;
  while (!is_idle() && unacked_.front().end <= ack.received) {
    any_repeated = any_repeated || unacked_.front().repeated;
    leave_flight(unacked_.front(), State::sacked);
    unacked_.pop_front();
    ++acked;
  }
  timeout_.measure(now - (any_repeated ? ack.echo : oldest));
  timeouts_ = 0;
  timeout_at_ = is_idle() ? Instant::never() : now + timeout_.after(0);
  repeats_since_ = Instant::never();
  grow_window(acked, used);
}

void Sender::on_timeout() {
  reduce_window();
  window_ = 1;
  recovers_until_ = sent_;
  ++timeouts_;
  leave_flight(unacked_.front(), State::lost);
  for (Unacked& segment : unacked_)
    if (segment.dropped) leave_flight(segment, State::lost);
}

// Only a window that is in use grows. Past slow start, it grows as that of CUBIC does while losses are frequent.
void Sender::grow_window(std::size_t acked, std::size_t used) {
  constexpr std::size_t kRoundTripsPerSegment = 2;
  if (window_ < slow_start_threshold_) {
    if (window_ <= used * 2) window_ = std::min(slow_start_threshold_, window_ + acked);
    return;
  }
  if (used < window_ || recovers()) return;
  acked_since_growth_ += acked;
  if (acked_since_growth_ < window_ * kRoundTripsPerSegment) return;
  acked_since_growth_ = 0;
  ++window_;
}

// Once for all losses in a window, by the factor of CUBIC.
void Sender::reduce_window() {
  constexpr std::size_t kPercentKept = 70;
  constexpr std::size_t kLeastThreshold = 2;
  if (recovers()) return;
  slow_start_threshold_ = std::max(kLeastThreshold, window_ * kPercentKept / 100);
  window_ = slow_start_threshold_;
  recovers_until_ = sent_;
  acked_since_growth_ = 0;
}

}  // namespace sim::tcp
