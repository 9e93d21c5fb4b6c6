// Answers of the client API, with a node that only stores what it gets.
#include <catch2/catch.hpp>

#include "net/api/client_api.hpp"
#include "net/member/submissions.hpp"
#include "net/wire/json_value.hpp"
#include "tests/net/messages.hpp"
#include "tests/net/peers.hpp"
#include "tests/net/test_node.hpp"

namespace {

using net::Json;

using tests::TestConnection, tests::TestNode;

struct Fixture {
  TestNode node;
  net::ClientApi api{node};
  std::shared_ptr<TestConnection> connection = std::make_shared<TestConnection>();

  bool say(const std::string& line) { return api.on_line(line, connection); }
  Json answer(const std::string& line) {
    REQUIRE(say(line));
    REQUIRE_FALSE(connection->answers.empty());
    return connection->answers.back();
  }
  void decide(std::uint64_t number, core::Seq seq, const core::Details* rejected = nullptr) {
    core::Record record{.kind = rejected == nullptr ? core::Kind::ack : core::Kind::reject, .node = 1};
    record.id = core::EventId::of(1, number);
    record.seq = seq;
    record.more = rejected;
    api.on_record(record);
  }
};

}  // namespace

TEST_CASE("events are answered when they are decided, with the id of the request") {
  Fixture fixture;
  REQUIRE(fixture.say(R"({"type":"SUBMIT_EVENT","request":"a","event":{"payload":"x","depends_on":["n1:4"]}})"));
  REQUIRE(fixture.say(R"({"type":"SUBMIT_EVENT","request":2,"event":{"type":"note","payload":[255,0],"chain":true}})"));
  CHECK(fixture.connection->answers.empty());
  REQUIRE(fixture.node.events.size() == 2);
  CHECK(fixture.node.events[0].type == "message");
  CHECK(fixture.node.events[0].depends_on == std::vector{core::EventId::of(0, 4)});
  CHECK(fixture.node.events[1].payload == std::string("\xFF\0", 2));
  CHECK(fixture.node.events[1].depends_on == std::vector{core::EventId::of(1, 1)});
  const core::Details late{"a cause is missing", {}, {}, {}};
  fixture.decide(2, 9, &late);
  fixture.decide(1, 8);
  fixture.decide(1, 8);
  REQUIRE(fixture.connection->answers.size() == 2);
  CHECK(fixture.connection->answers[0] ==
        Json::parse(R"({"type":"REJECT","request":2,"event":"n2:2","reason":"a cause is missing"})"));
  CHECK(fixture.connection->answers[1] == Json::parse(R"({"type":"ACK","request":"a","event":"n2:1","seq":8})"));
  CHECK(fixture.api.waiting() == 0);
}

TEST_CASE("events that a received snapshot covers are acknowledged after the records of its batch") {
  Fixture fixture;
  for (const char* request : {"1", "2", "3", "4"})
    REQUIRE(fixture.say(std::string(R"({"type":"SUBMIT_EVENT","event":{"payload":"x"},"request":)") + request + "}"));
  fixture.node.settled = 3;
  fixture.api.on_record(core::Record{.kind = core::Kind::snapshot, .node = 1, .seq = 20});
  CHECK(fixture.connection->answers.empty());
  const core::Details away{"rejected while this node was away", {}, {}, {}};
  fixture.decide(1, 0, &away);
  fixture.decide(3, 21);
  fixture.api.acknowledge_covered();
  fixture.api.acknowledge_covered();
  REQUIRE(fixture.connection->answers.size() == 3);
  CHECK(fixture.connection->answers[0]["type"] == "REJECT");
  CHECK(fixture.connection->answers[1]["seq"] == 21);
  CHECK(fixture.connection->answers[2] == Json::parse(R"({"type":"ACK","request":2,"event":"n2:2","seq":null})"));
  CHECK(fixture.api.waiting() == 1);
}

TEST_CASE("chains are separate for each connection, and closed connections get no answer") {
  Fixture fixture;
  REQUIRE(fixture.say(R"({"type":"SUBMIT_EVENT","event":{"payload":"x"}})"));
  const auto other = std::make_shared<TestConnection>();
  REQUIRE(fixture.api.on_line(R"({"type":"SUBMIT_EVENT","event":{"payload":"y","chain":true}})", other));
  CHECK(fixture.node.events[1].depends_on.empty());
  fixture.connection.reset();
  fixture.decide(1, 1);
  fixture.decide(2, 2);
  CHECK(other->answers.size() == 1);
}

TEST_CASE("an event with an impossible cause is refused at once and for good") {
  Fixture fixture;
  fixture.node.reports[core::EventId::of(0, 9)] = {core::CauseReport::State::impossible, "why"};
  CHECK(fixture.answer(R"({"type":"SUBMIT_EVENT","request":7,"event":{"payload":"x","depends_on":["n1:9"]}})") ==
        Json::parse(R"({"type":"REJECT","event":null,"reason":"why","final":true,"request":7})"));
  CHECK(fixture.node.events.empty());
}

TEST_CASE("an event that waits for a cause holds back the later events of its connection, and no others") {
  Fixture fixture;
  fixture.node.reports[core::EventId::of(0, 9)] = {core::CauseReport::State::awaited, ""};
  REQUIRE(fixture.say(R"({"type":"SUBMIT_EVENT","request":1,"event":{"payload":"a","depends_on":["n1:9"]}})"));
  REQUIRE(fixture.say(R"({"type":"SUBMIT_EVENT","request":2,"event":{"payload":"b","chain":true}})"));
  const auto other = std::make_shared<TestConnection>();
  REQUIRE(fixture.api.on_line(R"({"type":"SUBMIT_EVENT","event":{"payload":"c"}})", other));
  REQUIRE(fixture.node.events.size() == 1);
  CHECK(fixture.node.events[0].payload == "c");
  CHECK(fixture.node.hold_timers == 2);
  SECTION("the cause comes") {
    fixture.node.reports.clear();
    fixture.api.submit_held();
    REQUIRE(fixture.node.events.size() == 3);
    CHECK(fixture.node.events[1].payload == "a");
    CHECK(fixture.node.events[2].depends_on == std::vector{core::EventId::of(1, 2)});
    fixture.api.on_hold_timer();
    CHECK(fixture.connection->answers.empty());
  }
  SECTION("it does not come in time") {
    fixture.api.on_hold_timer();
    REQUIRE(fixture.connection->answers.size() == 1);
    CHECK(fixture.connection->answers[0]["request"] == 1);
    CHECK(fixture.connection->answers[0]["final"] == true);
    CHECK(fixture.node.events.size() == 2);
  }
  CHECK_FALSE(fixture.api.holds_events());
}

TEST_CASE("a number whose causes did not come in time holds back the later ones") {
  Fixture fixture;
  fixture.node.reports[core::EventId::of(0, 9)] = {core::CauseReport::State::awaited, ""};
  const std::string head = R"({"type":"SUBMIT_EVENT","client":"c",)";
  const std::string first = head + R"("number":1,"event":{"payload":"a","depends_on":["n1:9"]}})";
  const std::string second = head + R"("number":2,"event":{"payload":"b"}})";
  fixture.say(first);
  fixture.api.on_hold_timer();
  CHECK(fixture.answer(second)["holds_back"] == true);
  CHECK(fixture.node.events.empty());
  fixture.node.reports.clear();
  fixture.say(first);
  fixture.say(second);
  CHECK(fixture.node.events.size() == 2);
}

TEST_CASE("an event that its client submits again gets the first answer") {
  Fixture fixture;
  fixture.node.table.apply({.id = core::EventId::of(0, 5),
                            .depends_on = {},
                            .type = "message",
                            .payload = "x",
                            .rejects = {},
                            .client = "c",
                            .client_number = 3},
                           17);
  fixture.node.delivered[17].type = "message", fixture.node.delivered[17].payload = "x";
  REQUIRE(fixture.say(R"({"type":"SUBMIT_EVENT","request":1,"client":"c","number":3,"event":{"payload":"x"}})"));
  REQUIRE(fixture.node.events.size() == 1);
  CHECK(fixture.node.events[0].client == "c");
  CHECK(fixture.node.events[0].client_number == 3);
  const core::Details repeated{std::string{core::kRepeated}, {}, {}, {}};
  fixture.decide(1, 0, &repeated);
  CHECK(fixture.connection->answers.back() == Json::parse(R"({"type":"ACK","request":1,"event":"n1:5","seq":17})"));
  const auto again = [&](const std::string& event) {
    fixture.say(R"({"type":"SUBMIT_EVENT","client":"c","number":3,"event":)" + event + "}");
    fixture.decide(fixture.node.events.size(), 0, &repeated);
    return fixture.connection->answers.back();
  };
  CHECK(again(R"({"payload":"y"})")["final"] == true);
  CHECK(again(R"({"payload":"x","type":"other"})")["final"] == true);
  fixture.node.delivered.clear();
  CHECK(again(R"({"payload":"x"})")["closed"] == true);
  CHECK(fixture.answer(R"({"type":"SUBMIT_EVENT","number":3,"event":{"payload":"x"}})")["reason"] ==
        "bad request: has no `client`");
}

TEST_CASE("an event that is not accepted is rejected at once") {
  Fixture fixture;
  const std::string event = R"({"type":"SUBMIT_EVENT","request":7,"event":{"payload":"x"}})";
  SECTION("no room") {
    fixture.node.full = true;
    CHECK(fixture.answer(event) == Json::parse(R"({"type":"REJECT","event":null,"reason":"overloaded","request":7})"));
    fixture.node.stopping = true;
    CHECK(fixture.answer(event)["reason"] == "stopping");
  }
  SECTION("no group yet") {
    fixture.node.closed_reason = "there is no group yet";
    CHECK(fixture.answer(event) ==
          Json::parse(R"({"type":"ERROR","reason":"there is no group yet","closed":true,"request":7})"));
    CHECK(fixture.answer(R"({"type":"STATUS"})")["type"] == "STATUS");
  }
  CHECK(fixture.node.events.empty());
}

TEST_CASE("after an event that was refused, none with a higher number of the same client is accepted before it") {
  Fixture fixture;
  const auto submit = [&](const std::string& client, int number) {
    const std::size_t before = fixture.node.events.size();
    fixture.say(R"({"type":"SUBMIT_EVENT","client":")" + client + R"(","number":)" + std::to_string(number) +
                R"(,"request":1,"event":{"payload":"x"}})");
    return fixture.node.events.size() > before;
  };
  SECTION("the node was overloaded") {
    fixture.node.full = true;
  }
  SECTION("the node was no member yet") {
    fixture.node.closed_reason = "joining";
  }
  CHECK_FALSE(submit("a", 3));
  fixture.node.full = false, fixture.node.closed_reason = "";
  CHECK_FALSE(submit("a", 4));  // 3 would then count as a repetition, and be lost
  CHECK(submit("b", 4));
  CHECK(submit("a", 3));
  CHECK(submit("a", 4));
}

TEST_CASE("of several events that were refused, the one with the lowest number has to come first") {
  Fixture fixture;
  const auto submit = [&](int number) {
    const std::size_t before = fixture.node.events.size();
    fixture.say(R"({"type":"SUBMIT_EVENT","client":"a","event":{"payload":"x"},"number":)" + std::to_string(number) +
                "}");
    return fixture.node.events.size() > before;
  };
  fixture.node.full = true;
  CHECK_FALSE(submit(5));
  CHECK_FALSE(submit(3));  // again, after another node has left it unanswered
  fixture.node.full = false;
  CHECK_FALSE(submit(4));
  CHECK(submit(3));
  CHECK(submit(4));
}

TEST_CASE("invalid requests are answered with a reason") {
  Fixture fixture;
  const auto [line, reason] = GENERATE(table<const char*, const char*>(
      {{R"({"type":"PING"})",
        "type PING is unknown; known: STATUS, SUBMIT_EVENT, KV_PUT, KV_GET, KV_CAS, KV_DELETE, TAIL, BACKUP, ADMIT, "
        "REMOVE, "
        "SIGHTING"},
       {R"({"type":"STATUS","group":"other"})",
        "bad request: is for another group; this node is of group demo (commands take --group demo)"},
       {R"({"type":"SUBMIT_EVENT"})", "bad request: has no `event`"},
       {R"({"type":"SUBMIT_EVENT","event":{}})", "bad request: has no `payload`"},
       {R"({"type":"SUBMIT_EVENT","event":{"payload":7}})",
        "bad request: `payload` is neither a string nor a list of bytes"},
       {R"({"type":"SUBMIT_EVENT","event":{"payload":"","depends_on":["who:1"]}})",
        "bad request: does not name an event"},
       {R"({"type":"SUBMIT_EVENT","event":{"payload":"","type":"member_admitted"}})",
        "bad request: has the `type` member_admitted, which is the group's own"},
       {R"({"type":"ADMIT","node":{"id":"x"}})", "bad request: `id` is neither a whole number nor a UUID"}}));
  CHECK(fixture.answer(line)["reason"] == reason);
  CHECK(fixture.node.events.empty());
}

TEST_CASE("messages between members and lines that are not objects are left to others") {
  Fixture fixture;
  CHECK_FALSE(fixture.say(R"({"type":"HEARTBEAT"})"));
  CHECK_FALSE(fixture.say("[]"));
  CHECK_FALSE(fixture.say("{"));
  CHECK_FALSE(fixture.say(R"({"client_id":"car"})"));
  CHECK(fixture.connection->answers.empty());
}

TEST_CASE("a member is removed by its name") {
  Fixture fixture;
  CHECK(fixture.answer(R"({"type":"REMOVE","node":"n3"})")["type"] == "REMOVING");
  CHECK(fixture.answer(R"({"type":"REMOVE","node":"n9"})")["reason"] ==
        "bad request: the group has no member named n9");
}

TEST_CASE("admissions and announcements are passed to the node") {
  Fixture fixture;
  CHECK(fixture.answer(Json{{"type", "ADMIT"}, {"node", net::to_json(tests::peer(9))}}.dump())["type"] == "ADMITTING");
  CHECK(fixture.node.admitted == std::vector{tests::peer(9)});
  CHECK(fixture.answer(net::encode(tests::announcement(9, 0)))["type"] == "SIGHTINGS");
}

TEST_CASE("a request that is nested too deep is no request") {
  Fixture fixture;
  const auto nested = [](std::size_t depth) {
    return R"({"type":"STATUS","request":)" + std::string(depth, '[') + std::string(depth, ']') + "}";
  };
  CHECK(fixture.answer(nested(50))["type"] == "STATUS");
  CHECK_FALSE(fixture.say(nested(100'000)));  // to copy it would overflow the stack
}

TEST_CASE("what a node keeps for its clients is limited") {
  Fixture fixture;
  Json request{
      {"type", "SUBMIT_EVENT"}, {"request", std::string(net::kMaxRequestId, 'x')}, {"event", {{"payload", ""}}}};
  CHECK(fixture.answer(request.dump())["type"] == "ERROR");

  fixture.node.reports[core::EventId::of(2, 1)].state = core::CauseReport::State::awaited;
  request["request"] = 1;
  request["event"] = {{"payload", std::string(net::kMaxPayload, 'x')}, {"depends_on", {"n3:1"}}};
  const std::string line = request.dump();
  for (std::size_t i = 0; i < net::kMaxHeldBytes / net::kMaxPayload; ++i) fixture.say(line);
  CHECK(fixture.answer(line)["reason"] == "overloaded");
  fixture.api.on_hold_timer();  // room for one
  fixture.say(line);
  CHECK(fixture.node.hold_timers == net::kMaxHeldBytes / net::kMaxPayload + 1);
}

TEST_CASE("another event with the same id is not acknowledged in place of the submitted one") {
  Fixture fixture;
  REQUIRE(fixture.say(R"({"type":"SUBMIT_EVENT","event":{"payload":"new"}})"));
  const core::Event old{core::EventId::of(1, 1), {}, "message", "old", {}};
  fixture.api.on_record({.kind = core::Kind::deliver, .seq = 2, .id = old.id, .event = &old});
  fixture.api.on_record({.kind = core::Kind::ack, .seq = 2, .id = old.id});
  REQUIRE(fixture.connection->answers.size() == 1);
  CHECK(fixture.connection->answers[0]["type"] == "REJECT");
}

TEST_CASE("a numbered event has the position that its client names, or none") {
  Fixture fixture;
  fixture.node.table.apply({core::EventId::of(0, 1), {}, "message", "x", {}, "old", 1}, 60);
  for (const std::string fields : {R"("client":"a","since":5)", R"("client":"b")", R"("client":"old")"})
    fixture.say(R"({"type":"SUBMIT_EVENT","number":1,"event":{"payload":"x"},)" + fields + "}");
  REQUIRE(fixture.node.events.size() == 3);
  CHECK(fixture.node.events[0].since == 5);
  CHECK_FALSE(fixture.node.events[1].since);
  CHECK(fixture.node.events[2].since == 0);
}

TEST_CASE("a put waits until the node has caught up, also beyond hold_timeout") {
  Fixture fixture;
  fixture.node.behind = true;
  for (const std::string client : {"a", "b"})
    fixture.say(R"({"type":"KV_PUT","key":"k","value":"v","number":1,"client":")" + client + "\"}");
  fixture.api.on_hold_timer();
  CHECK(fixture.node.events.empty());
  fixture.node.behind = false;
  fixture.api.submit_held();
  CHECK(fixture.connection->answers.empty());
  CHECK(fixture.node.events.size() == 2);
}

TEST_CASE("a rejected event is not among those that a snapshot acknowledges") {
  const core::Config group = tests::group_of(3);
  const core::Event ordered{core::EventId::of(0, 1), {}, "message", "", {}};
  const core::Event rejected{core::EventId::of(0, 2), {}, "message", "", {}};
  core::Snapshot snapshot{{1, 2}, core::founders_of(group), {}};
  snapshot.clients.apply(ordered);
  snapshot.clients.apply(core::rejection_of(rejected, "late", core::EventId::made_in(1, 1)));
  core::PersistentState disk;
  disk.apply(core::SnapshotTaken{core::keep(snapshot), snapshot.at});
  const core::Node node{group, 0, disk, core::Rng{1}};
  CHECK(core::is_ordered(node, ordered.id));
  CHECK_FALSE(core::is_ordered(node, rejected.id));
}
