// The client of a group, against nodes that a test plays by hand.
#include <catch2/catch.hpp>

#include "core/client/client.hpp"
#include "core/order/causal_buffer.hpp"

namespace {

using core::Client;
using core::Duration;
using core::Reply;
using StepKind = Client::Step::Kind;

constexpr std::size_t kNodes = 3;

struct Played {
  core::Instant now{};
  Client client{now, {}};
  std::uint64_t numbers = 0;

  void connect(core::Seq delivered = 0) {
    REQUIRE(next_action() == StepKind::connect);
    client.on_connected();
    client.on_status(now, {.delivered = delivered}, kNodes);
  }
  void add() { client.add({.depends_on = {}, .type = "message", .payload = "x", .client_number = ++numbers}); }
  // Returns the `since` of the next request that it sends.
  core::Seq send() {
    REQUIRE(client.next(now, kNodes).kind == StepKind::send);
    return client.pending().back().event.since.value();
  }
  // Lets the time pass.
  StepKind next_action() {
    Client::Step step;
    while ((step = client.next(now, kNodes)).kind == StepKind::wait) now = step.until;
    return step.kind;
  }
};

}  // namespace

TEST_CASE("a request gets no newer position than a pending one") {
  Played played;
  played.connect(7);
  played.add();
  played.add();
  CHECK(played.send() == 7);
  CHECK(played.send() == 7);
  CHECK(played.client.on_reply(played.now, 1, Reply::decided, 500));
  played.add();
  CHECK(played.send() == 7);
  played.client.on_reply(played.now, 2, Reply::decided, 501);
  played.client.on_reply(played.now, 3, Reply::decided, 502);
  played.add();
  CHECK(played.send() == 502);
}

TEST_CASE("a client that is always busy pauses to renew its position") {
  Played played;
  played.connect(7);
  played.add();
  played.add();
  played.send();
  played.send();
  played.now = played.now + Duration::s(1);
  played.client.on_reply(played.now, 1, Reply::decided, 50'000);
  played.add();
  CHECK(played.client.next(played.now, kNodes).kind != StepKind::send);
  played.client.on_reply(played.now, 2, Reply::decided, 50'001);
  CHECK(played.send() == 50'001);
}

TEST_CASE("a client leaves a frozen node within a second, and submits again under the same number and position") {
  Played played;
  played.connect(7);
  played.add();
  played.send();
  CHECK(played.next_action() == StepKind::ask_status);
  CHECK(played.next_action() == StepKind::leave_troubled);
  CHECK(played.client.trouble() == core::Trouble::mute);
  CHECK(played.now == core::Instant{} + Duration::ms(950) + Duration::us(8));
  played.client.on_closed();
  played.connect(90);
  CHECK(played.send() == 7);
  CHECK(played.client.pending().back().number() == 1);
  CHECK(played.client.pending().back().was_submitted);
}

TEST_CASE("a client gives a large request, and a node after one that it has left, more time") {
  Played played;
  played.client.add({.depends_on = {}, .type = "message", .payload = std::string(500'000, 'x'), .client_number = 1});
  std::vector<Duration> waits;
  for (int node = 0; node < 2; ++node) {
    played.connect();
    played.send();
    const core::Instant sent = played.now;
    CHECK(played.next_action() == StepKind::ask_status);
    CHECK(played.next_action() == StepKind::leave_troubled);
    played.client.on_closed();
    waits.push_back(played.now - sent);
  }
  CHECK(waits == std::vector{Duration::ms(4'950), Duration::ms(9'700)});
}

TEST_CASE("a client waits for an election beside a quorum, but soon leaves a node that hears none") {
  const bool hears_quorum = GENERATE(false, true);
  Played played;
  played.connect();
  played.add();
  played.send();
  StepKind action{};
  while ((action = played.next_action()) == StepKind::ask_status)
    played.client.on_status(played.now, {core::Trouble::no_leader, false, 0, hears_quorum}, kNodes);
  CHECK(action == StepKind::leave_troubled);
  CHECK((played.now - core::Instant{}).ns / Duration::ms(400).ns == (hears_quorum ? 12 : 1));
}

TEST_CASE("a client sends nothing to nodes without a leader, and gives up when each has had its timeout") {
  Played played;
  played.add();
  StepKind action{};
  while ((action = played.next_action()) == StepKind::connect) {
    played.client.on_connected();
    played.client.on_status(played.now, {.trouble = core::Trouble::no_leader, .serves = false}, kNodes);
    REQUIRE(played.next_action() == StepKind::close);
    played.client.on_closed();
  }
  CHECK(action == StepKind::give_up);
  CHECK((played.now - core::Instant{}).ns / Duration::s(1).ns == 95);
}

TEST_CASE("an idle client leaves a frozen node before it has a request") {
  Played played;
  played.connect();
  CHECK(played.next_action() == StepKind::ask_status);
  CHECK(played.next_action() == StepKind::leave_troubled);
  CHECK(played.now == core::Instant{} + Duration::s(3));
}

TEST_CASE("a node that tells its status gets the whole timeout") {
  Played played;
  played.connect();
  played.add();
  played.send();
  StepKind action{};
  while ((action = played.next_action()) == StepKind::ask_status) played.client.on_status(played.now, {}, kNodes);
  CHECK(action == StepKind::leave_silent);
  CHECK(played.now == core::Instant{} + Duration::s(30));
}

TEST_CASE("only a request without another copy is submitted again when it is rejected as uncertain") {
  Played played;
  played.connect(7);
  played.add();
  played.send();
  CHECK_FALSE(played.client.on_reply(played.now, 1, Reply::uncertain, 0));
  CHECK(played.next_action() == StepKind::close);
  played.client.on_closed();
  played.connect(90);
  CHECK(played.send() == 90);
  played.client.on_closed();
  played.connect(95);
  CHECK(played.send() == 90);
  CHECK(played.client.on_reply(played.now, 1, Reply::uncertain, 0));
}

TEST_CASE("a new leader orders no event behind one that its predecessor has rejected as uncertain") {
  const auto numbered = [](core::EventId id, const char* client, std::uint64_t number) {
    return core::Event{id, {}, "message", "", core::encode_since(0), client, number};
  };
  core::ClientTable table;
  table.limit_clients(1);
  core::Log log;
  const auto append = [&](const core::Event& event) {
    log.write(std::vector<core::Entry>{{log.size() + 1, 1, std::make_shared<const core::Event>(event)}});
    table.apply(event, log.size());
  };
  append(numbered(core::EventId::of(1, 1), "other", 1));
  append(numbered(core::EventId::of(1, 2), "another", 1));
  const bool was_rejected = GENERATE(false, true);
  const core::Event first = numbered(core::EventId::of(0, 1), "ours", 1);
  append(was_rejected ? core::rejection_of(first, std::string{core::kUncertain}, core::EventId::made_in(1, 1)) : first);

  core::CausalBuffer buffer{table, log};
  std::vector<core::CausalBuffer::Verdict> verdicts;
  buffer.offer(std::make_shared<const core::Event>(numbered(core::EventId::of(0, 2), "ours", 2)), {}, verdicts);
  REQUIRE(verdicts.size() == 1);
  CHECK(verdicts.front().reason == (was_rejected ? core::kUncertain : ""));
}

TEST_CASE("a cause that is a repetition stands for its first copy, also under the next leader") {
  using core::EventId;
  const auto numbered = [](EventId id, std::uint64_t number, std::vector<EventId> causes) {
    return std::make_shared<const core::Event>(core::Event{id, std::move(causes), "message", "", {}, "ours", number});
  };
  const core::EventRef first = numbered(EventId::of(1, 1), 1, {}), second = numbered(EventId::of(0, 1), 1, {});
  core::CausalBuffer buffer;
  std::vector<core::CausalBuffer::Verdict> verdicts;
  buffer.offer(first, {}, verdicts);
  buffer.offer(second, {}, verdicts);
  REQUIRE(verdicts.back().reason == core::kRepeated);
  if (GENERATE(false, true)) {
    const auto rejection = std::make_shared<const core::Event>(
        core::rejection_of(*second, verdicts.back().reason, EventId::made_in(1, 1), verdicts.back().first_copy));
    core::Log log;
    log.write(std::vector<core::Entry>{{1, 1, first}, {2, 1, rejection}});
    core::ClientTable table;
    table.apply(*first, 1);
    table.apply(*rejection, 2);
    buffer = core::CausalBuffer{table, log};
  }
  buffer.offer(numbered(EventId::of(0, 2), 2, {second->id}), {}, verdicts);
  CHECK(verdicts.back().reason.empty());
  CHECK(verdicts.back().event->depends_on == std::vector{first->id});
}
