#include "core/step/timers.hpp"

#include <catch2/catch.hpp>
#include <random>

using core::Duration;
using core::Instant;
using core::Timer;

TEST_CASE("the earliest timer is the least of all, whatever was set, moved or stopped before") {
  core::Timers timers;
  CHECK(timers.earliest() == Instant::never());
  std::mt19937 random{1};
  for (int step = 0; step < 10'000; ++step) {
    const auto timer = static_cast<Timer>(random() % core::kTimers);
    if (random() % 3 == 0)
      timers.stop(timer);
    else  // few instants, so that many timers are due at the same one
      timers.set(timer, Instant{} + Duration::ms(random() % 8));
    Instant least = Instant::never();
    for (std::size_t i = 0; i < core::kTimers; ++i) least = std::min(least, timers.due(static_cast<Timer>(i)));
    REQUIRE(timers.earliest() == least);
  }
}
