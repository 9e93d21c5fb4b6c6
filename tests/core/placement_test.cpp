// The parts of placement by themselves. The scripts lag-*.txt and standby.txt show them in a group.
#include "core/placement/placement.hpp"

#include <catch2/catch.hpp>

#include "tests/core/part.hpp"

using core::Duration;

namespace {

struct MeteredLink {
  // One heartbeat interval, in which so many datagrams are lost. Every answer comes twice.
  void round(int lost, Duration trip = {}) {
    meter.test(part.next(), 1, {});
    const core::Instant begun = part.now;
    part.now = begun + trip;
    for (const core::Probe& probe : tests::sent<core::Probe>(part.out)) {
      if (probe.padding.empty() && lost-- > 0) continue;
      meter.on_answer(part.context(), {probe.sent, probe.padding.size()});
      meter.on_answer(part.context(), {probe.sent, probe.padding.size()});
    }
    part.now = begun + interval;
    meter.update(part.context());
  }

  tests::Part part{3, 0};
  Duration interval = part.config.timing.heartbeat_interval;
  core::LinkMeter meter;
};

}  // namespace

TEST_CASE("the lag of a link is its delay and its loss, and a loss that has ended is forgotten") {
  MeteredLink link;
  for (int i = 0; i < 20; ++i) link.round(2, Duration::ms(10));
  CHECK(link.meter.lag(link.part.config) == Duration::ms(10) + link.interval * 7 / 4);
  for (int i = 0; i < 4; ++i) link.round(0, Duration::ms(20));
  CHECK(link.meter.lag(link.part.config) == Duration::ms(20));
}

TEST_CASE("few samples neither accuse a link nor prove it") {
  MeteredLink link;
  link.round(GENERATE(0, 4));
  CHECK(link.meter.lag(link.part.config) < link.interval);
  CHECK(link.meter.proven_lag(link.part.config, core::lag::kHandicap) > link.interval);
}

TEST_CASE("a silent connection has a growing delay, and gets no more load") {
  MeteredLink link;
  for (int i = 1; i <= 4; ++i) {
    link.meter.test(link.part.next(), 1, {1'000});
    link.part.now = link.part.now + link.interval;
    link.meter.update(link.part.context());
    CHECK(link.meter.delay() == link.interval * i);
  }
  CHECK(tests::sent<core::Probe>(link.part.out).size() == 2);
}

TEST_CASE("one unanswered round may be a lost probe, and two are a queue") {
  MeteredLink link;
  link.interval = link.part.config.timing.heartbeat_interval = Duration::ms(500);
  link.round(0, Duration::ms(10));
  for (const Duration sure : {Duration::ms(10), link.interval * 2}) {
    link.meter.test(link.part.next(), 1, {});
    link.part.now = link.part.now + link.interval;
    link.meter.update(link.part.context());
    CHECK(link.meter.sure_lag(link.part.config) == sure);
  }
}

TEST_CASE("a delay that TCP needs for one repeat counts only if it lasts") {
  MeteredLink link;
  link.interval = link.part.config.timing.heartbeat_interval = Duration::ms(500);
  link.round(0, Duration::ms(100));
  link.round(0, Duration::ms(400));
  CHECK(link.meter.sure_lag(link.part.config) == Duration::ms(100));
  link.round(0, Duration::ms(400));
  CHECK(link.meter.sure_lag(link.part.config) == Duration::ms(400));
}

TEST_CASE("rehearsals that fail under load back off") {
  core::Rehearsal rehearsal{10'000, /*urgent=*/true};
  std::string loaded;
  for (int i = 0; i < 42; ++i) {
    loaded += rehearsal.is_loaded() ? '#' : '.';
    rehearsal.advance(!rehearsal.is_loaded(), 10'000);
    CHECK_FALSE(rehearsal.has_passed());
  }
  CHECK(loaded == "#.#..#....#........#..........#..........#");
}

TEST_CASE("a rehearsal that is not urgent, or has failed, begins small and doubles") {
  constexpr std::uint64_t kLoad = 20'000;
  for (const bool urgent : {false, true}) {
    core::Rehearsal rehearsal{kLoad, urgent};
    if (urgent) {
      CHECK(rehearsal.part_of(kLoad) == kLoad);
      rehearsal.advance(false, kLoad);
      rehearsal.advance(true, kLoad);
    }
    std::vector<std::uint64_t> rounds;
    for (; !rehearsal.has_passed(); rehearsal.advance(true, kLoad)) rounds.push_back(rehearsal.part_of(kLoad));
    CHECK(rounds == std::vector<std::uint64_t>{4'000, 8'000, 16'000, kLoad, kLoad});
  }
}

TEST_CASE("a passed rehearsal is void when the load outgrows it") {
  core::Rehearsal rehearsal{10'000, /*urgent=*/true};
  for (int i = 0; i < 3; ++i) rehearsal.advance(true, 14'000);
  CHECK(rehearsal.has_passed());
  CHECK_FALSE(rehearsal.is_loaded());
  rehearsal.advance(true, 25'000);
  CHECK_FALSE(rehearsal.has_passed());
}

TEST_CASE("a higher node takes over when it has caught up and has seen a quorum for long enough") {
  tests::Part part{3, 2};
  core::TakeoverBackoff backoff{Duration{}};
  backoff.on_start(part.context());
  backoff.on_quorum(part.context(), true);
  CHECK_FALSE(backoff.allows_takeover(part.context(), true));
  part.now = part.now + backoff.wait();
  CHECK(backoff.allows_takeover(part.context(), true));
  CHECK_FALSE(backoff.allows_takeover(part.context(), false));
  part.config.takeover = core::Takeover::eager;
  CHECK(backoff.allows_takeover(part.context(), false));
  backoff.on_no_progress(part.context(), /*fetching=*/true);
  CHECK_FALSE(backoff.allows_takeover(part.context(), false));
  CHECK_FALSE(backoff.allows_claim(part.now));

  const Duration first = backoff.wait();
  backoff.on_takeover(part.context());
  CHECK(backoff.wait() == first * 2);
  backoff.on_long_silence(part.context());
  backoff.on_leading(part.context(), 9999);
  CHECK(backoff.wait() == first * 4);
  part.now = part.now + part.config.timing.election_timeout * 3;
  backoff.on_leading(part.context(), 9999);
  CHECK(backoff.wait() == first);
}
