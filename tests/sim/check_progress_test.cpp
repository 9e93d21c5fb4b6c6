// `progress`: what a well quorum accepts is acknowledged in time, in the middle of faults.
#include <catch2/catch.hpp>

#include "tests/sim/records.hpp"

using namespace records;
using Names = std::set<std::string>;

namespace {

const Names kNone, kProgress{"progress"};

// Five nodes on quick links without losses: an event takes a second at most, and a new leader five. n5 leads.
sim::Scenario quick() {
  sim::Scenario scenario = group_of(5);
  scenario.network = {.latency = {sim::Latency::Shape::fixed, Duration::ms(1), {}}, .loss_ppm = 0};
  scenario.expect.all_invariants = false;
  scenario.expect.invariants = {"progress"};
  scenario.expect.tolerated = {};
  return scenario;
}

struct Led : HandMadeRun {
  explicit Led(sim::Scenario given) : HandMadeRun{std::move(given)} { start_all().at_s(1).lead(n5, 1); }
};

// An event that n1 accepts, and that takes so long until its acknowledgement.
HandMadeRun& event(HandMadeRun& log, std::int64_t at_ms, std::int64_t takes_ms) {
  static std::uint64_t number = 0;
  const EventId id = EventId::of(n1, ++number);
  return log.at(Duration::ms(at_ms)).submit(id).at(Duration::ms(at_ms + takes_ms)).ack(id, number);
}

sim::Fault disk_fault(sim::DiskFault::What what, Duration latency = {}) {
  sim::Fault fault;
  fault.action = sim::DiskFault{.what = what, .who = {}, .latency = {sim::Latency::Shape::fixed, latency, {}}};
  return fault;
}

}  // namespace

TEST_CASE("progress: an event takes a second at most, whoever else is down") {
  Led log{quick()};
  log.at_s(10).crash(n2).pause(n3);
  SECTION("in time") {
    CHECK(event(log, 20'000, 900).broken() == kNone);
  }
  SECTION("late") {
    CHECK(event(log, 20'000, 1'100).broken() == kProgress);
    CHECK(log.fresh[0].detail.find("accepted at n1 at 20.000 s, was not acknowledged before 21.100 s, though n1, n4 "
                                   "and n5 were well") != std::string::npos);
  }
  SECTION("never") {
    CHECK(log.at_s(20).submit(EventId::of(n1, 9)).at_s(22).broken() == kProgress);
  }
  SECTION("accepted by a node that is not well") {
    CHECK(log.submit(EventId::of(n3, 9)).at_s(30).broken() == kNone);
  }
  SECTION("no quorum is well") {
    CHECK(log.at_s(20).pause(n4).submit(EventId::of(n1, 9)).at_s(40).broken() == kNone);
  }
}

TEST_CASE("progress: a leader that fails is replaced in time") {
  Led log{quick()};
  const Member failed = GENERATE(n5, n4);
  log.at_s(10);
  const bool crashes = GENERATE(true, false);
  crashes ? log.crash(failed) : log.pause(failed);
  CAPTURE(failed, crashes);
  SECTION("soon") {
    CHECK(event(log, 10'100, 3'500).broken() == (failed == n5 ? kNone : kProgress));
  }
  SECTION("after a long time") {
    CHECK(event(log, 10'100, 7'000).broken() == kProgress);
  }
  SECTION("what is accepted later waits no longer") {
    CHECK(event(log, 17'000, 1'200).broken() == kProgress);
  }
}

TEST_CASE("progress: what a leader misses in a short silence is repeated when it is back") {
  sim::Scenario scenario = quick();
  scenario.group.timing.heartbeat_interval = scenario.group.timing.answer_timeout = Duration::ms(100);
  const std::int64_t silent_ms = GENERATE(1'400, 4'000);
  Led log{scenario};
  log.at_s(10).fault("isolate", 0, between({n5}, {n1, n2, n3, n4}));
  const auto back = [&] { log.at(Duration::ms(10'000 + silent_ms)).heal("isolate", 0); };
  CAPTURE(silent_ms);
  SECTION("an event from before") {
    log.submit(EventId::of(n1, 900)), back();
    CHECK(log.at_s(15).ack(EventId::of(n1, 900), 1).broken() == (silent_ms == 1'400 ? kNone : kProgress));
  }
  SECTION("a later one when the repeats are through") {
    back();
    CHECK(event(log, silent_ms == 1'400 ? 14'600 : 18'000, 1'100).broken() == kProgress);
  }
}

TEST_CASE("progress: a member notices that it has lost its link to a leader outside the quorum") {
  sim::Scenario scenario = quick();
  scenario.faults.resize(1);
  scenario.faults[0].action = sim::ClockFault{.who = {}, .drift_ppm = 20'000, .step = {}};
  Led log{scenario};
  log.at_s(10).fault("clock", 0, {}, {n5}).at_s(40).fault("cut", 1, between({n5}, {n1}));
  SECTION("in time") {
    CHECK(event(log, 40'100, 4'000).broken() == kNone);
  }
  SECTION("too late") {
    CHECK(event(log, 40'100, 5'000).broken() == kProgress);
  }
  SECTION("the others have lost nothing") {
    const EventId id = EventId::of(n2, 1);
    CHECK(log.submit(id).at_s(42).ack(id, 1).broken() == kProgress);
  }
}

TEST_CASE("progress: a leader that fails again and again must not lead, if another one never failed") {
  Led log{quick()};
  const std::int64_t every = GENERATE(12, 25);
  core::Epoch epoch = 1;
  for (std::int64_t round = 0; round < 5; ++round)
    log.at_s(10 + round * every).pause(n5).at_s(14 + round * every).resume(n5).lead(n5, ++epoch);
  const std::int64_t last = (10 + 5 * every) * 1'000;
  log.at(Duration::ms(last)).pause(n5);
  CHECK(event(log, last + 100, 2'500).broken() == (every == 12 ? kProgress : kNone));
}

TEST_CASE("progress: a slow or hanging disk of the leader") {
  sim::Scenario scenario = quick();
  using What = sim::DiskFault::What;
  const bool slow = GENERATE(true, false);
  scenario.faults = {slow ? disk_fault(What::slow, Duration::ms(1'500)) : disk_fault(What::hang)};
  Led log{scenario};
  log.at_s(10).fault("disk", 0, {}, {n5});
  CAPTURE(slow);
  SECTION("the others have time to notice it") {
    CHECK(event(log, 11'000, 4'000).broken() == kNone);
  }
  SECTION("they must not bear it for ever") {
    CHECK(event(log, 30'000, 4'000).broken() == kProgress);
  }
  SECTION("nor when it has ended") {
    log.at_s(20).heal("disk", 0, {}, {n5});
    CHECK(event(log, 50'000, 4'000).broken() == kProgress);
  }
}

TEST_CASE("progress: slow disks everywhere give time, as far as the group's timing can bear them") {
  sim::Scenario scenario = quick();
  const std::int64_t sync_ms = GENERATE(700, 6'000);
  scenario.disk_latency = {sim::Latency::Shape::fixed, Duration::ms(sync_ms), {}};
  Led log{scenario};
  SECTION("some") {
    CHECK(event(log, 20'000, 5'000).broken() == kNone);
  }
  SECTION("not any") {
    CHECK(event(log, 20'000, 12'000).broken() == (sync_ms == 700 ? kProgress : kNone));
  }
}

TEST_CASE("progress: thin links give the time that a large event needs") {
  sim::Scenario scenario = quick();
  scenario.network.bits_per_second = 2'000'000;
  Led log{scenario};
  const EventId id = EventId::of(n1, 7);
  core::Event large{.id = id, .depends_on = {}, .type = {}, .payload = std::string(1'000'000, 'x'), .rejects = {}};
  log.at_s(10).put(Kind::submit, n1, {.id = id, .event = &large});
  SECTION("enough") {
    CHECK(log.at_s(26).ack(id, 1).broken() == kNone);
  }
  SECTION("too much") {
    CHECK(log.at_s(29).ack(id, 1).broken() == kProgress);
  }
}

TEST_CASE("progress: many small loads need as much bandwidth as a large one") {
  sim::Scenario scenario = quick();
  const std::int64_t loads = GENERATE(1, 10);
  const std::uint64_t kbits = GENERATE(60U, 300U);  // the load needs 208: four times 48, and heartbeats
  scenario.network.bits_per_second = kbits * 1'000;
  for (std::int64_t i = 0; i < loads; ++i)
    scenario.workload.push_back({.interval = Duration::ms(50 * loads), .start = {}, .stop = Duration::s(60)});
  Led log{scenario};
  CAPTURE(loads, kbits);
  CHECK(event(log, 20'000, 9'000).broken() == (kbits == 60 ? kNone : kProgress));
}

TEST_CASE("progress: each snapshot waits for the disk") {
  sim::Scenario scenario = quick();
  scenario.disk_latency = {sim::Latency::Shape::fixed, Duration::ms(150), {}};
  const std::uint64_t every = scenario.group.snapshot_every = GENERATE(0U, 1U, 2U);
  Led log{scenario};
  log.at_s(20);
  for (std::uint64_t i = 1; i <= 20; ++i) log.submit(EventId::of(n1, 1'000 + i));
  for (std::uint64_t i = 1; i <= 20; ++i)
    log.at(Duration::ms(21'500 + static_cast<std::int64_t>(i) * 150)).ack(EventId::of(n1, 1'000 + i), i);
  CAPTURE(every);
  CHECK(log.broken() == (every == 1 ? kNone : kProgress));
}

TEST_CASE("progress: an event may wait for a cause that was lost, and then the next ones wait for it") {
  Led log{quick()};
  const EventId cause = EventId::of(n4, 1), first = EventId::of(n1, 1), next = EventId::of(n1, 2);
  log.at_s(20).submit(cause).submit(first, {cause}).crash(n4).submit(next);
  SECTION("until the leader gives it up") {
    CHECK(log.at_s(25).ack(next, 3).broken() == kNone);
  }
  SECTION("no longer") {
    CHECK(log.at_s(27).ack(next, 3).broken() == kProgress);
  }
}

TEST_CASE("progress: a member that returns counts when it has caught up") {
  Led log{quick()};
  log.at_s(10).pause(n1).deliver({n2, n3, n4, n5}, 1, EventId::of(n2, 1)).at_s(20).resume(n1);
  SECTION("not yet") {
    CHECK(event(log, 20'100, 5'000).broken() == kNone);
  }
  SECTION("now") {
    log.deliver(n1, 1, EventId::of(n2, 1));
    CHECK(event(log, 20'100, 5'000).broken() == kProgress);
  }
}

TEST_CASE("progress: a member that has lost its memory counts when it has recovered, even if a snapshot was enough") {
  Led log{quick()};
  log.at_s(10).deliver({n1, n2, n3, n4, n5}, 1, EventId::of(n2, 1)).crash(n1).restart_forgetful(n1).recover(n1);
  log.at_s(11).snapshot(n1, 1);
  SECTION("not yet") {
    CHECK(event(log, 20'000, 5'000).broken() == kNone);
  }
  SECTION("now") {
    log.follow(n1, 1);
    CHECK(event(log, 20'000, 5'000).broken() == kProgress);
  }
}

TEST_CASE("progress is not judged without quorums; that single messages have a prescribed fate changes nothing") {
  sim::Scenario scenario = quick();
  const bool quorums = GENERATE(true, false), messages = GENERATE(true, false);
  if (!quorums) scenario.group.quorum = core::Quorum::none;
  if (messages) scenario.messages.resize(1);
  Led log{scenario};
  CHECK(event(log, 20'000, 9'000).broken().contains("progress") == quorums);
}
