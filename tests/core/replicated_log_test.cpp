// A node's copy of the order, and what follows from it.
#include "core/replicate/replicated_log.hpp"

#include <catch2/catch.hpp>

#include "tests/core/part.hpp"

using core::Entry;
using core::Kind;
using core::Point;
using core::ReplicatedLog;
using Outcome = core::ReplicatedLog::Outcome;

namespace {

Entry voters_changed(core::Epoch epoch, core::Seq seq, std::string voters) {
  return {seq, epoch,
          std::make_shared<const core::Event>(core::Event{.id = core::EventId::made_in(epoch, seq),
                                                          .depends_on = {},
                                                          .type = std::string{core::kVotersChanged},
                                                          .payload = std::move(voters),
                                                          .rejects = {}})};
}

}  // namespace

TEST_CASE("entries that conflict replace the rest of the log, unless that is committed") {
  tests::Part part{3, 0};
  ReplicatedLog log = tests::log_of(part, {1, 1, 1, 1});
  CHECK(log.accept(part.context(), tests::entries({1, 1})) == Outcome::nothing_new);
  CHECK(log.entries().size() == 4);
  log.commit_to(part.context(), 1, 2);
  CHECK(log.accept(part.next(), tests::entries({1, 1, 2})) == Outcome::written);
  CHECK(log.entries().last() == Point{2, 3});
  REQUIRE(part.out.persists().size() == 1);
  CHECK(std::get<core::LogWritten>(part.out.persists()[0]).entries.size() == 1);  // only what is new
  CHECK(log.accept(part.next(), tests::entries({1, 3})) == Outcome::conflict);
  CHECK(log.entries().last() == Point{2, 3});
  CHECK(part.out.list().empty());
}

TEST_CASE("a change of the voters counts from its entry on, and no more when that is cut") {
  tests::Part part{5, 0};
  ReplicatedLog log = tests::log_of(part, {1});
  CHECK(log.quorum(part.config) == 3);
  log.write(part.context(), {voters_changed(1, 2, "0 1 2~4")});
  CHECK(log.voters().count() == 3);
  CHECK(log.quorum(part.config) == 2);
  CHECK(core::crash_count(log.crashes(), 2) == 4);  // the entry also tells who has lost its memory
  log.write(part.context(), {{2, 2, tests::event_at(2, 2)}});
  CHECK(log.voters().count() == 5);
}

TEST_CASE("only committed entries are delivered, each once") {
  tests::Part part{3, 0};
  ReplicatedLog log = tests::log_of(part, {1, 1, 1});
  CHECK(log.deliver_next(part.next()) == nullptr);
  log.commit_to(part.next(), 1, 2);
  for (core::Seq seq = 1; seq <= 2; ++seq) {
    const Entry* const entry = log.deliver_next(part.next());
    REQUIRE(entry != nullptr);
    CHECK(entry->seq == seq);
    CHECK(tests::count(part.out, Kind::deliver) == 1);
  }
  CHECK(log.deliver_next(part.next()) == nullptr);
  CHECK(part.out.list().empty());
}

TEST_CASE("events are decided for a new leader by all of the log, for others by what is delivered") {
  tests::Part part{3, 0};
  const core::EventId id = core::EventId::of(1, 1);
  const core::EventRef event = std::make_shared<const core::Event>(
      core::Event{.id = id, .depends_on = {}, .type = "", .payload = "", .rejects = {}});
  ReplicatedLog log = tests::log_of(part, {});
  log.write(part.context(), {{1, 1, event}});
  CHECK_FALSE(log.clients().ordered(id));
  CHECK(log.clients_at_end().ordered(id));
}

TEST_CASE("a node that has lost its memory has a new origin") {
  tests::Part part{3, 0};
  ReplicatedLog log = tests::log_of(part, {});
  const std::uint64_t before = log.origin(0);
  log.learn_crashes(part.next(), {{0, 2}, {1, 3}});
  CHECK(log.origin(0) != before);
  CHECK(part.out.persists().size() == 2);
  log.learn_crashes(part.next(), {{0, 2}, {1, 1}, {9, 4}});  // known, older, and no member
  CHECK(part.out.list().empty());
}

TEST_CASE("the snapshot of a large state waits until the log has grown in proportion to the pages that it writes") {
  constexpr std::size_t kState = 8 << 20;
  const std::size_t payload = GENERATE(100U, 10'000U);
  tests::Part part{3, 0};
  part.config.snapshot_every = 100;
  ReplicatedLog log = tests::log_of(part, {});
  const auto deliver_one = [&] {
    const core::Seq seq = log.delivered() + 1;
    core::Event event;
    event.id = core::EventId::of(1, seq);
    event.payload.assign(payload, 'x');
    log.write(part.next(), {{.seq = seq, .epoch = 1, .event = std::make_shared<const core::Event>(event)}});
    log.commit_to(part.context(), 1, seq);
    return size_of(*log.deliver_next(part.context())->event);
  };
  while (log.delivered() < 100) deliver_one();
  log.take_snapshot(part.context(), std::string(kState, 'x'));
  std::size_t grown = deliver_one();
  while (!log.snapshot_due(part.config)) grown += deliver_one();
  if (payload > 8 << 10) {
    CHECK(log.delivered() == 200);
  } else {
    CHECK(grown >= kState / 2);
    CHECK(grown < kState / 2 + 200 * payload);
  }
}

TEST_CASE("a snapshot replaces what was delivered, and an installed one the log that does not go on from it") {
  tests::Part part{3, 0};
  part.config.snapshot_every = 2;
  ReplicatedLog log = tests::log_of(part, {1, 1, 1, 1, 1});
  log.commit_to(part.context(), 1, 5);
  const auto deliver_to = [&](core::Seq seq) {
    while (log.delivered() < seq) log.deliver_next(part.context());
  };
  deliver_to(2);
  CHECK_FALSE(log.snapshot_due(part.config));  // another one follows at once
  deliver_to(4);
  REQUIRE(log.snapshot_due(part.config));
  log.take_snapshot(part.context(), "");
  CHECK(log.entries().base() == Point{});  // the first one leaves all entries for those that lag
  CHECK(log.snapshot()->state.at == Point{1, 4});

  ReplicatedLog same = tests::log_of(part, {1, 1, 1, 1, 1}), other = tests::log_of(part, {1, 1, 1, 2, 2});
  same.install(part.context(), log.snapshot()->state);
  CHECK(same.entries().last() == Point{1, 5});
  CHECK(same.delivered() == 4);
  other.install(part.context(), log.snapshot()->state);
  CHECK(other.entries().last() == Point{1, 4});
}
