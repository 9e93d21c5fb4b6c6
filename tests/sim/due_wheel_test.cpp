#include "sim/base/queue/due_wheel.hpp"

#include <catch2/catch.hpp>
#include <queue>
#include <tuple>
#include <vector>

#include "core/base/rng.hpp"
#include "sim/base/queue/event_queue.hpp"

namespace {

using sim::Due;
using sim::DueWheel;

constexpr std::int64_t kSlice = std::int64_t{1} << DueWheel::kSliceBits;
constexpr std::int64_t kSpan = kSlice * static_cast<std::int64_t>(DueWheel::kSlices);

// The queue of the simulator beside a plain priority queue, which must give the same events.
class BothQueues {
 public:
  void push(std::int64_t ns, Due::Kind kind) {
    const std::uint64_t number = queue_.push({core::Instant{ns}, kind, 0});
    plain_.emplace(ns, std::min(kind, Due::Kind::deliver), number);
  }

  // Takes at most so many events up to `end`. Returns the time that has been reached, as a timeline would.
  std::int64_t pop(std::uint64_t most, std::int64_t end) {
    for (Due due; queue_.pop_until(core::Instant{end}, due);) {
      REQUIRE(!plain_.empty());
      const Key expected = plain_.top();
      plain_.pop();
      const Key got{due.at.ns, std::min(due.kind(), Due::Kind::deliver), due.insertion_number()};
      if (got != expected || due.at.ns > end) FAIL("at " << due.at.ns << ", but expected " << std::get<0>(expected));
      if (--most == 0) return due.at.ns;
    }
    REQUIRE((plain_.empty() || std::get<0>(plain_.top()) > end));
    return end;
  }

  void compare_tops() {
    REQUIRE(queue_.size() == plain_.size());
    if (!plain_.empty()) REQUIRE(queue_.top().insertion_number() == std::get<2>(plain_.top()));
  }

 private:
  using Key = std::tuple<std::int64_t, Due::Kind, std::uint64_t>;
  sim::EventQueue queue_;
  std::priority_queue<Key, std::vector<Key>, std::greater<>> plain_;
};

std::int64_t drawn_below(core::Rng& rng, std::int64_t end) {
  return static_cast<std::int64_t>(rng.below(static_cast<std::uint64_t>(end)));
}

// From a nanosecond to 16 revolutions, with each order of magnitude equally likely.
std::int64_t drawn_scale(core::Rng& rng) {
  return 16 * kSpan >> rng.below(35);
}

std::int64_t drawn_instant(core::Rng& rng, std::int64_t now) {
  const std::int64_t slice_begins = now / kSlice * kSlice;
  switch (rng.below(6)) {
    case 0: {  // around the end of the wheel
      const std::int64_t slice_ends = slice_begins + kSpan + (drawn_below(rng, 3) - 1) * kSlice;
      return slice_ends - drawn_below(rng, 2);
    }
    case 1:  // around the end of the present slice
      return slice_begins + kSlice - drawn_below(rng, 2);
    default:
      return now + drawn_below(rng, drawn_scale(rng));
  }
}

Due::Kind drawn_kind(core::Rng& rng) {
  return rng.below(4) == 0 ? static_cast<Due::Kind>(rng.below(8)) : Due::Kind::deliver;
}

void take_all(DueWheel& wheel) {
  while (wheel.size() > 0) {
    if (!wheel.has_present()) wheel.turn(core::Instant::never());
    wheel.pop();
  }
}

}  // namespace

TEST_CASE("the queue agrees with a priority queue on times across and beyond the span of its wheel") {
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    CAPTURE(seed);
    core::Rng rng{seed};
    BothQueues queues;
    std::int64_t now = 0;
    for (int round = 0; round < 200; ++round) {
      const std::int64_t first = drawn_instant(rng, now);
      const std::int64_t spread = drawn_scale(rng);
      const std::uint64_t pushes = 1 + rng.below(rng.below(8) == 0 ? 300 : 4);
      for (std::uint64_t i = 0; i < pushes; ++i) {
        const Due::Kind kind = drawn_kind(rng);
        queues.push(first + drawn_below(rng, spread), kind);
      }
      if (rng.below(4) == 0) queues.compare_tops();
      const std::int64_t end = drawn_instant(rng, now) + kSlice;
      now = queues.pop(1 + rng.below(60), end);
    }
    CHECK(now > 2 * kSpan);
    queues.pop(UINT64_MAX, core::Instant::never().ns);
    queues.compare_tops();
  }
}

TEST_CASE("a crowded slice comes out in order, with and without ties") {
  const std::int64_t spread = GENERATE(1, 2, 511, 513, kSlice);
  core::Rng rng{1};
  BothQueues queues;
  for (int i = 0; i < 5'000; ++i) queues.push(3 * kSlice + drawn_below(rng, spread), drawn_kind(rng));
  queues.pop(UINT64_MAX, 4 * kSlice);
  queues.compare_tops();
}

TEST_CASE("the wheel gives back the memory of a burst") {
  constexpr std::size_t kBurst = 500'000;
  const std::int64_t spread = GENERATE(1, 40 * kSlice, kSpan - kSlice);
  core::Rng rng{1};
  DueWheel wheel;
  for (std::size_t i = 0; i < kBurst; ++i) wheel.push({{kSlice + drawn_below(rng, spread)}, Due::Kind::deliver, 0});
  CHECK(wheel.capacity() >= kBurst);
  CHECK(wheel.capacity() < kBurst + kBurst / 10);

  take_all(wheel);
  wheel.turn(core::Instant{kSpan});
  CHECK(wheel.capacity() < kBurst / 50);
}
