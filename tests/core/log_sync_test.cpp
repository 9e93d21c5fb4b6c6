// Both sides of making two logs equal.
#include "core/replicate/log_sync.hpp"

#include <catch2/catch.hpp>

#include "tests/core/part.hpp"

using core::Duration;
using core::Nack;
using core::Order;
using core::Point;
using core::Route;

namespace {

constexpr Route kRoute{.next_hop = 2, .epoch = 4, .received_until = {}};

Order order_after(Point previous, std::vector<core::Entry> entries) {
  return {4, 2, previous, std::move(entries), 0};
}

}  // namespace

TEST_CASE("a node that lacks entries asks for the gap, and not again while the answer may come") {
  tests::Part part{3, 0};
  const core::Log log{tests::entries({1, 1, 3})};
  core::LogSync sync;
  sync.on_gap(part.next(), log, kRoute, order_after({4, 9}, {{10, 4, tests::event_at(4, 10)}}));
  const std::vector<Nack> asked = tests::sent<Nack>(part.out);
  REQUIRE(asked.size() == 1);
  CHECK(asked[0].have == Point{3, 3});  // as far as the logs may be equal
  CHECK(asked[0].until == 9);           // the gap ends where the kept entries begin
  sync.on_gap(part.next(), log, kRoute, order_after({4, 10}, {{11, 4, tests::event_at(4, 11)}}));
  CHECK(tests::sent<Nack>(part.out).empty());
  sync.on_gap(part.next(), log, kRoute, order_after({2, 10}, {{11, 4, tests::event_at(4, 11)}}));
  CHECK(tests::sent<Nack>(part.out).size() == 1);  // it can say more: the logs part earlier
}

TEST_CASE("a question for entries does not wait for the disk: it promises nothing") {
  tests::Part part{3, 0};
  core::LogSync sync;
  sync.on_gap(part.context(), core::Log{}, kRoute, order_after({4, 9}, {{10, 4, tests::event_at(4, 10)}}));
  REQUIRE(part.out.list().size() == 1);
  CHECK(part.out.list()[0].after == core::After::nothing);
}

TEST_CASE("entries that came too early are taken when they connect") {
  tests::Part part{3, 0};
  core::LogSync sync;
  const core::Log log{tests::entries({1, 1})}, more{tests::entries({1, 1, 1})};
  sync.on_gap(part.context(), log, kRoute, order_after({1, 3}, {{4, 1, tests::event_at(1, 4)}}));
  Order next;
  CHECK_FALSE(sync.next_connected(log, next));
  REQUIRE(sync.next_connected(more, next));
  CHECK(next.entries.size() == 1);
  CHECK_FALSE(sync.next_connected(more, next));
}

TEST_CASE("what is matched only grows, and is forgotten in a new epoch") {
  tests::Part part{3, 0};
  const core::Log log{tests::entries({1, 1, 1})};
  core::LogSync sync;
  CHECK_FALSE(sync.caught_up());
  sync.on_leader_end(3);
  CHECK(sync.match(part.context(), log, 2));
  CHECK_FALSE(sync.match(part.context(), log, 1));
  CHECK(sync.matched() == 2);
  CHECK_FALSE(sync.caught_up());
  CHECK(sync.match(part.context(), log, 3));
  CHECK(sync.caught_up());
  sync.restart();
  CHECK(sync.matched() == 0);
}

TEST_CASE("a holder answers with what equals the leader's log, once for each question") {
  tests::Part part{3, 0};
  const core::ReplicatedLog log = tests::log_of(part, {1, 1, 1, 1});
  core::LogSync sync;
  const auto answer = [&](core::Seq end, const Nack& question) {
    CHECK(sync.answer(part.next(), 1, question, {log, 4, 2, end}, false));
    return tests::sent<Order>(part.out);
  };
  CHECK(answer(0, {4, {1, 1}, 0, {}}).empty());  // nothing is known to equal it
  const std::vector<Order> orders = answer(3, {4, {1, 1}, 0, {}});
  REQUIRE(orders.size() == 1);
  CHECK(orders[0].leader == 2);
  CHECK(orders[0].entries.size() == 2);
  CHECK(answer(3, {4, {1, 1}, 0, {}}).empty());            // the answer is on its way
  CHECK(answer(3, {4, {1, 1}, 0, part.now}).size() == 1);  // something later has come, so it is lost
}

TEST_CASE("a leader does not send again what is on its way") {
  tests::Part part{3, 0};
  const core::ReplicatedLog log = tests::log_of(part, {1, 1, 1, 1});
  core::LogSync sync;
  CHECK_FALSE(sync.answer(part.next(), 1, {4, {1, 2}, 0, {}}, {log, 4, 0, 4}, true));
  CHECK(part.out.list().empty());
  CHECK(sync.answer(part.next(), 1, {4, {1, 2}, 4, {}}, {log, 4, 0, 4}, true));  // it knows of a gap: lost
  CHECK(tests::sent<Order>(part.out).size() == 1);
}

TEST_CASE("a large answer that is on its way is not sent again in parts") {
  tests::Part part{3, 0};
  std::vector<core::Entry> entries;
  for (core::Seq seq = 1; seq <= 60; ++seq) {
    core::Event event = *tests::event_at(4, seq);
    event.payload.assign(2'000, 'x');
    entries.push_back({seq, 4, std::make_shared<const core::Event>(std::move(event))});
  }
  const core::ReplicatedLog log{part.config, core::Log{entries}, nullptr, {}};
  core::LogSync sync;
  const auto answer = [&](core::Seq have, core::Instant received_until, core::Epoch epoch = 4) {
    CHECK(sync.answer(part.next(), 1, {epoch, {4, have}, 60, received_until}, {log, epoch, 0, 60}, true));
    const std::vector<Order> orders = tests::sent<Order>(part.out);
    return orders.empty() ? 0 : orders[0].previous.seq;
  };
  CHECK(answer(5, {}) == 5);
  const auto later = [&](Duration wait) { return part.now = part.now + wait; };
  const Duration retransmit = part.config.timing.retransmit;
  CHECK(answer(5, later(retransmit / 2)) == 0);                                    // a heartbeat has overtaken it
  CHECK(answer(5, later(retransmit / 2)) == 5);                                    // it is overdue
  CHECK(answer(5, later(retransmit)) == 0);                                        // the wait has doubled
  for (int i = 0; i < 8; ++i) CHECK(answer(5, later(core::Backoff::kMost)) == 5);  // but not beyond that
  CHECK(answer(6, {}) == 0);                                                       // the first copies arrive one by one
  CHECK(answer(20, {}) == 0);
  CHECK(answer(50, {}) == 50);                     // the answer did not reach so far
  CHECK(answer(51, later(Duration::s(9))) == 51);  // something later has come, so it is lost
  CHECK(answer(5, part.now) == 5);
  CHECK(answer(5, part.now) == 0);
  CHECK(answer(5, part.now, 5) == 5);  // an answer of an earlier epoch is void
}
