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

TEST_CASE("a client leaves a frozen node after five seconds, and submits again under the same number and position") {
  Played played;
  played.connect(7);
  played.add();
  played.send();
  CHECK(played.next_action() == StepKind::ask_status);
  CHECK(played.next_action() == StepKind::leave_troubled);
  CHECK(played.client.trouble() == core::Trouble::mute);
  CHECK(played.now == core::Instant{} + Duration::s(5));
  played.client.on_closed();
  played.connect(90);
  CHECK(played.send() == 7);
  CHECK(played.client.pending().back().number() == 1);
  CHECK(played.client.pending().back().was_submitted);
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
