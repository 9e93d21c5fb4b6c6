// Events of a node on their way into the order.
#include "core/replicate/local_events.hpp"

#include <catch2/catch.hpp>

#include "tests/core/part.hpp"

using core::EventId;
using core::Kind;
using core::Submit;

namespace {

constexpr std::uint64_t kOrigin = EventId::of(0, 0).origin;

struct Events {
  tests::Part part{3, 0};
  core::LocalEvents events{core::Outbox{}};

  EventId accept() { return events.accept(part.next(), {{}, "test", ""}, kOrigin); }
  // Delivered at seq 7.
  void deliver(EventId id, EventId rejects = {}) {
    const core::Event event{.id = id,
                            .depends_on = {},
                            .type = std::string{rejects.number == 0 ? "test" : core::kRejected},
                            .payload = "why",
                            .rejects = rejects};
    events.on_delivered(part.next(), {7, 1, std::make_shared<const core::Event>(event)}, kOrigin);
  }
};

}  // namespace

TEST_CASE("an event is on the disk before it is logged, and is sent once to each next hop") {
  Events e;
  CHECK(e.accept() == EventId::of(0, 1));
  REQUIRE(e.part.out.list().size() == 2);
  CHECK(e.part.out.list()[0].kind == core::Effect::Kind::persist);
  CHECK(e.part.out.list()[1].kind == core::Effect::Kind::fact);
  e.events.forward(e.part.next(), 2);
  CHECK(tests::sent<Submit>(e.part.out).size() == 1);
  e.events.forward(e.part.next(), 2);
  CHECK(tests::sent<Submit>(e.part.out).empty());
  CHECK_FALSE(e.events.on_route(2));
  CHECK(e.events.on_route(1));  // sent there again: it may have been lost on the way
  e.events.forward(e.part.next(), 1);
  CHECK(tests::sent<Submit>(e.part.out).size() == 1);
}

TEST_CASE("events that have waited for the window leave at once if they are known to be on the disk") {
  using Sent = std::vector<std::pair<std::uint64_t, core::After>>;  // the last number of each SUBMIT; 0: the empty one
  constexpr core::After kWaits = core::After::writes, kLeaves = core::After::nothing;
  Events e;
  const auto accept = [&] {
    e.events.accept(e.part.next(), {{}, "test", std::string(core::kWindowBytes / 4, '.')}, kOrigin);
  };
  const auto forward = [&] {
    e.events.forward(e.part.next(), 2);
    Sent sent;
    for (const core::Effect& effect : e.part.out.list()) {
      const auto& events = std::get<Submit>(e.part.out.messages()[effect.index].body).events;
      CHECK(effect.to == (events.empty() ? 0 : 2));
      sent.emplace_back(events.empty() ? 0 : events.back()->id.number, effect.after);
    }
    return sent;
  };
  for (int i = 0; i < 6; ++i) accept();
  CHECK(forward() == Sent{{1, kWaits}, {2, kWaits}, {3, kWaits}, {4, kWaits}, {0, kWaits}});
  accept();  // the seventh is written behind the empty SUBMIT
  e.deliver(EventId::of(0, 4));
  CHECK(forward().empty());  // if 5 waited now, 6 could overtake it later
  e.events.on_synced();
  CHECK(forward() == Sent{{5, kLeaves}, {6, kLeaves}, {7, kWaits}});
}

TEST_CASE("a leader sends its events to itself, behind the write that keeps them") {
  Events e;
  e.accept();
  e.events.forward_to_self(e.part.context());
  const std::vector<core::Effect>& effects = e.part.out.list();
  REQUIRE(effects.size() == 3);
  CHECK(effects[0].kind == core::Effect::Kind::persist);
  CHECK(effects[2].to == 0);
  CHECK(effects[2].after == core::After::writes);
  e.events.forward_to_self(e.part.next());
  CHECK(e.part.out.list().empty());
}

TEST_CASE("the submitter is told once what became of its event") {
  Events e;
  const EventId first = e.accept(), second = e.accept();
  e.deliver(EventId::of(1, 1));  // of another node
  CHECK(e.part.out.list().empty());
  e.deliver(first);
  CHECK(tests::count(e.part.out, Kind::ack) == 1);
  CHECK(e.part.out.persists().size() == 1);
  e.deliver(first);
  CHECK(e.part.out.list().empty());
  e.deliver(EventId::made_in(1, 1), second);
  CHECK(tests::count(e.part.out, Kind::reject) == 1);
  CHECK(e.events.empty());
}

TEST_CASE("a snapshot decides events without an acknowledgement, since it does not tell their places") {
  Events e;
  const EventId first = e.accept(), second = e.accept();
  e.accept();
  core::ClientTable clients;
  clients.apply({.id = first, .depends_on = {}, .type = "test", .payload = "", .rejects = {}});
  clients.apply({.id = EventId::made_in(1, 1),
                 .depends_on = {},
                 .type = std::string{core::kRejected},
                 .payload = "",
                 .rejects = second});
  e.events.on_snapshot(e.part.next(), clients, kOrigin);
  CHECK(tests::count(e.part.out, Kind::ack) == 0);
  CHECK(tests::count(e.part.out, Kind::reject) == 1);
  CHECK(e.events.outbox().pending().size() == 1);
}

TEST_CASE("silence makes a node repeat its oldest events, and the leader gets the numbers that it lacks") {
  Events e;
  for (int i = 0; i < 3; ++i) e.accept();
  e.events.forward(e.part.next(), 2);
  e.part.now = e.part.timers.due(core::Timer::submit);
  e.events.on_timer(e.part.next(), 2, false);
  CHECK(tests::sent<Submit>(e.part.out).size() == 1);
  e.events.resend(e.part.next(), 2, {.epoch = 1, .origin = kOrigin, .first = 2, .last = 2});
  const std::vector<Submit> sent = tests::sent<Submit>(e.part.out);
  REQUIRE(sent.size() == 1);
  REQUIRE(sent[0].events.size() == 1);
  CHECK(sent[0].events[0]->id.number == 2);
}

TEST_CASE("all numbers that the leader lacks are sent, in as many messages as they need") {
  Events e;
  for (int i = 0; i < 3; ++i)
    e.events.accept(e.part.next(), {{}, "test", std::string(core::kPieceBytes, 'x')}, kOrigin);
  e.events.resend(e.part.next(), 2, {.epoch = 1, .origin = kOrigin, .first = 1, .last = 2});
  CHECK(tests::sent<Submit>(e.part.out).size() == 2);
}

TEST_CASE("when nothing moves for long, all events are repeated through a relay, but ever more rarely") {
  const bool relayed = GENERATE(false, true);
  Events e;
  for (int i = 0; i < 200; ++i) e.events.accept(e.part.next(), {{}, "test", std::string(10'000, 'x')}, kOrigin);
  e.events.forward(e.part.next(), 2);
  e.events.on_synced();
  int all = 0, some = 0;
  for (int i = 0; i < 40; ++i) {
    e.part.now = e.part.now + core::Backoff::kMost;
    e.events.on_timer(e.part.next(), 2, relayed);
    ++(tests::sent<Submit>(e.part.out).size() > 2 ? all : some);
  }
  CHECK((relayed ? all >= 4 && all <= 7 : all == 0));
  CHECK(some >= 30);
}

TEST_CASE("who hears this node again gets soon what was repeated ever more rarely") {
  Events e;
  const auto due = [&] { return e.part.timers.due(core::Timer::submit); };
  e.events.on_heard_again(e.part.next());
  CHECK(due() == core::Instant::never());  // there is nothing to send
  e.accept();
  e.events.forward(e.part.next(), 2);
  const core::Instant first = due();
  e.part.now = e.part.now + core::Duration::ms(1);
  e.events.on_heard_again(e.part.next());
  CHECK(due() == first);  // that is soon
  for (int i = 0; i < 10; ++i) {
    e.part.now = due();
    e.events.on_timer(e.part.next(), 2, false);
  }
  e.part.now = e.part.now + core::Duration::ms(1);
  e.events.on_heard_again(e.part.next());
  CHECK(due() == e.part.now + e.part.config.timing.retransmit);
}
