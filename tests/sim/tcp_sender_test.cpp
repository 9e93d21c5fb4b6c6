// One TCP stream, packet by packet.
#include <catch2/catch.hpp>
#include <vector>

#include "sim/base/tcp/loss_cost.hpp"
#include "sim/base/tcp/receiver.hpp"

using core::Duration;
using sim::tcp::kSegmentBytes;
using sim::tcp::Segment;

namespace {

struct Stream {
  Stream() { sender.on_handshake(Duration::ms(10)); }

  std::vector<Segment> send(std::size_t bytes = 0) {
    sender.write(bytes);
    std::vector<Segment> sent;
    while (const auto segment = sender.next_segment(now)) sent.push_back(*segment);
    return sent;
  }
  // Returns how much the receiver has in order.
  std::uint64_t arrive(const Segment& segment) {
    const sim::tcp::Ack ack = receiver.on_segment(segment);
    sender.on_ack(now, ack);
    return ack.received;
  }
  std::vector<Segment> time_out() {
    now = sender.timeout_at();
    sender.on_timeout();
    return send();
  }

  sim::tcp::Sender sender;
  sim::tcp::Receiver receiver;
  core::Instant now;
};

}  // namespace

TEST_CASE("slow start doubles the window with each round trip") {
  Stream stream;
  std::vector<Segment> flight = stream.send(100 * kSegmentBytes);
  for (const std::size_t window : {10U, 20U, 40U}) {
    CHECK(flight.size() == window);
    for (const Segment& segment : std::exchange(flight, {})) {
      stream.arrive(segment);
      for (const Segment& next : stream.send()) flight.push_back(next);
    }
  }
}

TEST_CASE("a later segment reveals a lost one, but not a late one") {
  const bool lost = GENERATE(true, false);
  Stream stream;
  const std::vector<Segment> flight = stream.send(5 * kSegmentBytes);
  if (lost) stream.sender.on_dropped(flight[0]);
  for (std::size_t i = 1; i < flight.size(); ++i) CHECK(stream.arrive(flight[i]) == 0);
  const std::vector<Segment> repeats = stream.send();
  REQUIRE(repeats.size() == (lost ? 1 : 0));
  CHECK(stream.arrive(lost ? repeats[0] : flight[0]) == 5 * kSegmentBytes);
  CHECK(stream.send(100 * kSegmentBytes).size() == (lost ? 7 : 10));
}

TEST_CASE("timeouts double, and leave a window of one merged segment") {
  Stream stream;
  for (int i = 0; i < 3; ++i) stream.sender.on_dropped(stream.send(100).at(0));
  for (const int at_ms : {210, 630, 1470}) {
    const std::vector<Segment> repeats = stream.time_out();
    CHECK(stream.now.ns == Duration::ms(at_ms).ns);
    REQUIRE(repeats.size() == 1);
    CHECK(repeats[0].end == 300);
    CHECK(stream.send(100).empty());
  }
  CHECK(stream.sender.repeats_since().ns == Duration::ms(210).ns);
}

TEST_CASE("loss limits the throughput of TCP") {
  CHECK(sim::tcp::bits_per_second(0, Duration::s(1)) == Approx(448'000).epsilon(0.01));
  CHECK(sim::tcp::bits_per_second(10'000, Duration::ms(100)) == Approx(1'329'000).epsilon(0.01));
  CHECK(sim::tcp::bits_per_second(200'000, Duration{}) == Approx(154'600).epsilon(0.01));
  CHECK(sim::tcp::bits_per_second(1'000'000, Duration::s(7'200)) == 1);
}
