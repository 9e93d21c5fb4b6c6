// The sending end of a TCP stream: when it sends which bytes. It has what decides the delay on a lossy link: a
// congestion window, fast retransmission, and timeouts that double.
//
// Linux tells a late segment from a lost one by heuristics, and undoes its mistakes. This sender is told which segments
// the network has dropped, and acts on that when a later one is acknowledged. So reordering is not loss.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>

#include "sim/base/tcp/retransmission_timeout.hpp"

namespace sim::tcp {

struct Segment {
  std::uint64_t begin = 0, end = 0;  // places in the stream
  std::uint64_t transmission = 0;    // counts all that were sent, repeated ones too
  core::Instant sent{};
};

struct Ack {
  std::uint64_t received = 0;      // all bytes before this place
  std::uint64_t transmission = 0;  // of the segment that it answers
  core::Instant echo{};            // when the last segment that came in order was sent (RFC 7323)
};

class Sender {
 public:
  void on_handshake(core::Duration round_trip) { timeout_.measure(round_trip); }
  // Returns the place at which these bytes end.
  std::uint64_t write(std::size_t bytes) { return written_ += bytes; }
  // To be called after each input, until it returns nothing.
  std::optional<Segment> next_segment(core::Instant now);

  void on_dropped(const Segment& segment);
  void on_ack(core::Instant now, const Ack& ack);
  void on_timeout();  // REQUIRES: timeout_at() has come

  [[nodiscard]] bool is_idle() const { return unacked_.empty(); }
  [[nodiscard]] core::Instant timeout_at() const { return timeout_at_; }
  // The first retransmission since the stream last moved; never() if there was none.
  [[nodiscard]] core::Instant repeats_since() const { return repeats_since_; }

 private:
  static constexpr std::size_t kFirstWindow = 10;
  static constexpr std::size_t kLargestWindow = (4 << 20) / kSegmentBytes;  // Linux's largest send buffer

  enum class State : std::uint8_t { in_flight, lost, sacked };
  struct Unacked : Segment {
    State state = State::in_flight;
    bool dropped = false;  // its last transmission
    bool repeated = false;
  };

  [[nodiscard]] bool recovers() const { return !is_idle() && unacked_.front().begin < recovers_until_; }
  Segment transmit(core::Instant now, Unacked& segment);
  Segment repeat(core::Instant now, std::size_t index);
  void leave_flight(Unacked& segment, State state);
  void advance(core::Instant now, const Ack& ack);
  void grow_window(std::size_t acked, std::size_t used);
  void reduce_window();

  std::deque<Unacked> unacked_;
  std::uint64_t written_ = 0, sent_ = 0, transmissions_ = 0;
  std::uint64_t recovers_until_ = 0;  // what had been sent when a loss was noticed

  // In segments.
  std::size_t in_flight_ = 0, window_ = kFirstWindow, slow_start_threshold_ = kLargestWindow;
  std::size_t acked_since_growth_ = 0;

  RetransmissionTimeout timeout_;
  int timeouts_ = 0;  // in a row
  core::Instant timeout_at_ = core::Instant::never(), repeats_since_ = core::Instant::never();
};

}  // namespace sim::tcp
