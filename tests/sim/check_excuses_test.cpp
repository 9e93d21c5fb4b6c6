// Whom the judge excuses: nodes whose disks hang, late and lagging members, and messages that a fault has held up.
#include <catch2/catch.hpp>

#include "tests/sim/records.hpp"

using namespace records;
using Names = std::set<std::string>;

namespace {

const Names kNone, kBully{"bully"}, kLiveness{"liveness"}, kBoth{"bully", "liveness"};
constexpr EventId a1 = EventId::of(n1, 1), a2 = EventId::of(n1, 2), a3 = EventId::of(n1, 3);

sim::Scenario with_disk_fault(sim::DiskFault::What what, Duration latency = {}) {
  sim::Scenario scenario = group_of(5);
  scenario.network = {.latency = {sim::Latency::Shape::fixed, Duration::ms(1), {}}, .loss_ppm = 0};
  sim::Fault fault;
  fault.action = sim::DiskFault{.what = what, .who = {}, .latency = {sim::Latency::Shape::fixed, latency, {}}};
  scenario.faults = {fault};
  return scenario;
}

HandMadeRun& follow(HandMadeRun& log, const std::vector<Member>& nodes, Member leader, core::Epoch epoch) {
  for (const Member node : nodes) log.believe(node, leader, epoch);
  return log;
}

}  // namespace

TEST_CASE("a node whose disk hangs is not live, as if it was paused") {
  using What = sim::DiskFault::What;
  const bool for_good = GENERATE(true, false);
  const auto [what, latency] = GENERATE(std::pair{What::hang, Duration{}}, std::pair{What::slow, Duration::s(3'600)});
  HandMadeRun log{with_disk_fault(what, latency)};
  log.start_all().lead(n5, 1);
  follow(log, {n1, n2, n3, n4, n5}, n5, 1).at_s(10).fault("disk", 0, {}, {n5});
  CAPTURE(for_good);
  if (!for_good) log.at_s(11).heal("disk", 0, {}, {n5});
  SECTION("another one leads") {
    follow(log, {n1, n2, n3, n4}, core::kNobody, 1).lead(n4, 2).at_s(40);
    CHECK(log.broken() == (for_good ? kNone : kBully));
  }
  SECTION("nobody leads") {
    follow(log, {n1, n2, n3, n4}, core::kNobody, 1).at_s(40);
    CHECK(log.broken() == (for_good ? kBoth : kNone));
  }
  SECTION("it need not deliver") {
    log.lead(n4, 2).at_s(12).submit(a1).deliver({n1, n2, n3, n4}, 1, a1).at_s(40);
    CHECK(log.broken() == (for_good ? kNone : kBoth));
  }
  SECTION("a leader that has nothing to write leads on") {
    log.at_s(40);
    CHECK(log.broken() == kNone);
  }
  SECTION("the others must go on without it") {
    log.at_s(12).submit(a1).at_s(40);
    CHECK(log.broken() == kLiveness);
  }
}

TEST_CASE("the highest member must lead only if all disks are good") {
  const std::int64_t sync_ms = GENERATE(120, 130);  // two of them may take half a heartbeat interval
  const Member slow = GENERATE(n1, n5);
  CAPTURE(sync_ms, slow);
  HandMadeRun log{with_disk_fault(sim::DiskFault::What::slow, Duration::ms(sync_ms))};
  log.start_all().fault("disk", 0, {}, {slow}).lead(n3, 1).at_s(40);
  CHECK(log.broken() == (sync_ms == 120 ? kBully : kNone));
}

TEST_CASE("beside a slow disk, an election may take `settle`") {
  const auto [gap, broken] = GENERATE(table<int, Names>({{15, kNone}, {16, kBoth}}));
  HandMadeRun log{with_disk_fault(sim::DiskFault::What::slow, Duration::ms(400))};
  log.start_all().fault("disk", 0, {}, {n5}).lead(n4, 1).at_s(30).follow(n4, 1).at_s(30 + gap);
  CAPTURE(gap);
  SECTION("any member leads next") {
    CHECK(log.lead(GENERATE(n3, n4, n5), 2).at_s(90).broken() == broken);
  }
  SECTION("the run ends") {
    CHECK(log.broken() == broken);
  }
  SECTION("the period ends") {
    CHECK(log.crash(n1).broken() == broken);
  }
}

TEST_CASE("after a leader's disk that hangs has stopped it, the others have the time to settle and no more") {
  const sim::Scenario scenario = with_disk_fault(sim::DiskFault::What::hang);
  const bool in_time = GENERATE(true, false);
  HandMadeRun log{scenario};
  log.start_all().lead(n5, 1);
  follow(log, {n1, n2, n3, n4, n5}, n5, 1).at_s(1).fault("disk", 0, {}, {n5}).at_s(30);
  follow(log, {n1, n2, n3, n4}, core::kNobody, 1);
  log.at(Duration::ms(in_time ? 30'000 : 30'001) + scenario.expect.settle).lead(n4, 2).at_s(90);
  CHECK(log.broken() == (in_time ? kNone : kBoth));
}

TEST_CASE("a highest member on slow links may be passed over") {
  sim::Scenario scenario = with_disk_fault(sim::DiskFault::What::hang);
  const std::int64_t latency_ms = GENERATE(50, 200);
  sim::LinkOverride slow;
  slow.from = {{.who = sim::Atom::Who::member, .member = n5}}, slow.to = {{.who = sim::Atom::Who::all}};
  slow.both = true, slow.patch.latency = {sim::Latency::Shape::fixed, Duration::ms(latency_ms), {}};
  scenario.links = {slow};
  HandMadeRun log{scenario};
  CHECK(log.start_all().lead(n4, 1).at_s(40).broken() == (latency_ms == 200 ? kNone : kBully));
}

TEST_CASE("a highest member that lacks much of the log may be passed over until it has caught up") {
  HandMadeRun log{5};
  log.start_all().lead(n4, 1).at_s(2).submit(a1);
  log.deliver({n1, n2, n3, n4}, 1, a1).at_s(10).submit(a2).deliver({n1, n2, n3, n4}, 2, a2);
  log.at_s(20).submit(a3).deliver({n1, n2, n3, n4}, 3, a3);
  SECTION("it never does: at first only that is wrong") {
    CHECK(log.at_s(38).broken() == kLiveness);
  }
  SECTION("but it does not have for ever") {
    CHECK(log.at_s(45).broken() == kBoth);
  }
  SECTION("it takes over in time") {
    log.deliver(n5, 1, a1).deliver(n5, 2, a2).deliver(n5, 3, a3).at_s(30).lead(n5, 2).at_s(60);
    CHECK(log.broken() == kLiveness);  // for the late deliveries
  }
  SECTION("it does not take over") {
    log.deliver(n5, 1, a1).deliver(n5, 2, a2).deliver(n5, 3, a3).at_s(60);
    CHECK(log.broken() == kBoth);
    const auto bully = std::ranges::find(log.fresh, "bully", &sim::Violation::invariant);
    REQUIRE(bully != log.fresh.end());
    CHECK(bully->detail.find("led by n4 from 35.000 s to 60.000 s") != std::string::npos);
  }
}

TEST_CASE("what a link fault has delayed disturbs the group until it has arrived") {
  HandMadeRun log{3};
  const auto message = [&](Kind kind, std::uint64_t number) {
    const bool sends = kind == Kind::send;
    log.put(kind, sends ? n3 : n1, {.peer = sends ? n1 : n3, .number = number});
  };
  log.start_all().at_s(5).fault("link", 0, {}, {n1, n3});
  message(Kind::send, 1);
  log.at_s(6).heal("link", 0, {}, {n1, n3});
  message(Kind::send, 2);
  SECTION("it has not arrived at the end") {
    CHECK(log.at_s(60).broken() == kNone);
  }
  SECTION("it arrives late") {
    log.at_s(45);
    message(Kind::recv, 1);
    message(Kind::recv, 2);
    SECTION("soon after it nothing is judged") {
      CHECK(log.at_s(59).broken() == kNone);
    }
    SECTION("later it is") {
      CHECK(log.at_s(61).broken() == kBoth);
    }
  }
  SECTION("it arrives at once") {
    message(Kind::recv, 2);
    CHECK(log.at_s(22).broken() == kBoth);
  }
  SECTION("another one shows it, if that was lost") {
    log.put(Kind::drop, n1, {.peer = n3, .number = 2});
    log.at_s(7);
    message(Kind::send, 3);
    message(Kind::recv, 3);
    CHECK(log.at_s(22).broken() == kBoth);
  }
  SECTION("later messages are lost meanwhile: it is late all the same") {
    log.at_s(44);
    message(Kind::send, 3);
    log.put(Kind::drop, n1, {.peer = n3, .number = 3});
    message(Kind::send, 4);
    message(Kind::recv, 2);
    message(Kind::recv, 4);
    CHECK(log.at_s(58).broken() == kNone);
  }
  SECTION("the connection is broken: the disturbance lasts until it is back, and no longer") {
    const core::Details no_connection{.text = "closed"};
    log.put(Kind::drop, n1, {.peer = n3, .number = 2, .more = &no_connection}).at_s(30);
    message(Kind::send, 3);
    message(Kind::recv, 3);
    const auto [end, broken] = GENERATE(table<int, Names>({{44, kNone}, {46, kBoth}}));
    CHECK(log.at_s(end).broken() == broken);
  }
  SECTION("a dead node gets nothing, and holds nobody up") {
    CHECK(log.at_s(7).crash(n1).at_s(30).broken() == kBoth);
  }
}

TEST_CASE("over TCP, what a link fault has delayed may wait on the connection while heartbeats arrive") {
  using core::MessageType;
  HandMadeRun log{3};
  log.scenario.transport = sim::TransportModel::tcp;
  const auto message = [&](Kind kind, std::uint64_t number, MessageType type) {
    const bool sends = kind == Kind::send;
    log.put(kind, sends ? n3 : n1, {.type = type, .peer = sends ? n1 : n3, .number = number});
  };
  const auto heartbeats = [&] {
    for (std::uint64_t number = 10; number < 20; ++number)
      for (const Kind kind : {Kind::send, Kind::recv}) message(kind, number, MessageType::heartbeat);
  };
  log.start_all().at_s(5).fault("link", 0, {}, {n1, n3}).at_s(6).heal("link", 0, {}, {n1, n3});
  SECTION("it disturbs the group until it arrives or is dropped, and no longer") {
    message(Kind::send, 1, MessageType::heartbeat);
    message(Kind::send, 2, MessageType::nack);
    message(Kind::recv, 1, MessageType::heartbeat);
    heartbeats();
    log.at_s(30);
    message(GENERATE(Kind::recv, Kind::drop), 2, MessageType::nack);
    const auto [end, broken] = GENERATE(table<int, Names>({{44, kNone}, {46, kBoth}}));
    CHECK(log.at_s(end).broken() == broken);
  }
  SECTION("a connection that was idle after the fault excuses nothing later") {
    heartbeats();
    log.at_s(10);
    message(Kind::send, 20, MessageType::nack);
    CHECK(log.at_s(22).broken() == kBoth);
  }
}
