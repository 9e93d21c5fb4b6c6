// One forged message of a member must neither stop nor split the group.
#include "core/node/lies.hpp"

#include <algorithm>
#include <catch2/catch.hpp>

#include "tests/core/cluster.hpp"
#include "tests/core/logs.hpp"

using namespace core;

namespace {

// n3 leads epoch 1, and one event is delivered.
struct Group : tests::Cluster {
  std::vector<std::string> lies;

  Group() : Cluster{tests::group_of(3)} {
    watch = [this](const tests::Step& step) {
      for (const Record& fact : step.effects.facts())
        if (fact.kind == Kind::lie) lies.push_back(tests::name_of(fact.peer) + ": " + fact.more->text);
    };
    start_all();
    REQUIRE(works());
    REQUIRE(node(2).epoch() == 1);
  }
  void forge(Member from, Member to, Body body) { receive(to, {from, std::move(body), now()}); }
  Heartbeat heartbeat(Member of, std::uint64_t Heartbeat::*field, std::uint64_t value) {
    Heartbeat made = node(of).heartbeat();
    made.*field = value;
    return made;
  }
  bool works() {
    const EventId event = submit(0);
    run(Duration::s(20));
    const auto has = [&](Member member) { return up(member) && node(member).parts().log.clients().ordered(event); };
    return has(0) && has(1) && has(2) && leader_of_all() == 2;
  }
};

}  // namespace

TEST_CASE("a lie is refused and named, and costs no election") {
  Group group;
  const auto refused = [&](Member from, Member to, Body body, const std::string& why) {
    group.forge(from, to, std::move(body));
    CHECK(group.works());
    CHECK(group.node(2).epoch() == 1);
    CHECK(std::exchange(group.lies, {}) == std::vector{tests::name_of(from) + ": " + why});
  };
  for (const auto field : {&Heartbeat::promised, &Heartbeat::epoch, &Heartbeat::heartbeat_count, &Heartbeat::commit})
    refused(1, 0, group.heartbeat(1, field, UINT64_MAX), "HEARTBEAT has a number that is out of range");
  refused(1, 0, group.heartbeat(1, &Heartbeat::closed_epoch, 9), "HEARTBEAT names an epoch that nobody has promised");
  refused(1, 0, group.heartbeat(1, &Heartbeat::commit, 99), "HEARTBEAT commits entries that its sender does not have");
  refused(2, 0, Claim{kCounterLimit - 1}, "CLAIM names an epoch that is too far ahead");
  refused(1, 0, Coordinator{1, 1}, "COORDINATOR names a second leader in its epoch");
  refused(1, 2, Coordinator{1, 1}, "COORDINATOR names a second leader in its epoch");
  refused(2, 0, Order{1, 2, {1, 1}, {{2, 1, tests::event_at(1, 2)}}, 2}, "ORDER contradicts an entry of the log");
  refused(1, 0, Order{2, 1, {1, 1}, {{2, 2, tests::event_at(2, 2)}}, 2}, "ORDER contradicts an entry of the log");
  refused(2, 0, StateSync{1, {7, 2}, 1, 0, 0, "x", 0}, "STATE_SYNC contradicts an entry of the log");
  refused(2, 0, Order{1, kNobody, {}, {}, 0}, "ORDER names no leader");
  refused(0, 1, Refuse{1, Refusal::outranks, 1}, "REFUSE pretends to a higher rank");
  refused(1, 2, Submit{0, {group.node(0).log().at(2).event}}, "SUBMIT speaks for another member");
  refused(0, 1, Answer{}, "ANSWER pretends to a higher rank");
  refused(0, 2, Ack{1, 1, 0, 1}, "ACK speaks for another member");
  refused(0, 2, Ack{1, 2, 1, 1}, "ACK speaks for another member");
  refused(0, 2, Ack{1, 0, 0, 99}, "ACK acknowledges entries that do not exist");
  refused(0, 2, Recover{1, UINT64_MAX}, "RECOVER has a number that is out of range");
  refused(0, 2, Recover{1, 5, false, {2}}, "RECOVER speaks for its receiver");
  const std::string nested = *LargeMessages::encode({1, Fragment{1, 1, 0, "x"}, {}});
  refused(1, 0, Fragment{7, nested.size(), 0, nested}, "FRAGMENT is a part of no large message");
}

TEST_CASE("a forged ORDER that comes early does not replace the true entry") {
  Group group;
  const Entry third{3, 1, tests::event_at(1, 3)}, fourth{4, 1, tests::event_at(1, 4)};
  group.forge(2, 0, Order{1, 2, {1, 3}, {{4, 1, tests::event_at(1, 5)}}, 2});
  group.forge(2, 0, Order{1, 2, {1, 2}, {third, fourth}, 2});
  CHECK(group.node(0).log().at(4) == fourth);
}

TEST_CASE("the group recovers from a lie that could be true") {
  Group group;
  SECTION("a later epoch") {
    group.forge(1, 0, group.heartbeat(1, &Heartbeat::promised, 100'000));
  }
  SECTION("a closed epoch") {
    group.forge(1, 0, group.heartbeat(1, &Heartbeat::closed_epoch, 1));
  }
  SECTION("a heartbeat count") {
    group.forge(1, 0, group.heartbeat(1, &Heartbeat::heartbeat_count, 1 << 30));
  }
  SECTION("a leader that is none") {
    group.forge(1, 0, Coordinator{8, 1});
  }
  SECTION("a time") {
    for (const Member to : {Member{0}, Member{1}}) group.receive(to, {2, group.node(2).heartbeat(), Instant::never()});
    group.run(Duration::s(20));
    CHECK(group.node(2).epoch() == 1);
  }
  SECTION("a second leader, before the true one is known") {
    group.crash(0), group.start(0);
    group.forge(1, 0, Coordinator{1, 1});
  }
  CHECK(group.works());
}

TEST_CASE("the limit of epochs rises with time, not with the number of messages") {
  EpochLimit limit{0};
  const Epoch far = 5 * EpochLimit::kStep;
  for (int i = 0; i < 100; ++i) CHECK_FALSE(limit.admits(far, Instant{}));
  CHECK_FALSE(limit.admits(far, Instant{} + Duration::s(1)));
  CHECK(limit.admits(far, Instant{} + Duration::s(2)));
}
