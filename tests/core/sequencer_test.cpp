// What a leader does with events and acknowledgements.
#include "core/replicate/sequencer.hpp"

#include <catch2/catch.hpp>
#include <set>

#include "tests/core/part.hpp"

using core::Ack;
using core::EventId;
using core::EventRef;
using core::Member;
using core::Order;
using core::Seq;

namespace {

EventRef event(Member origin, std::uint64_t number, std::vector<EventId> causes = {}) {
  return std::make_shared<const core::Event>(core::Event{.id = EventId::of(origin, number),
                                                         .depends_on = std::move(causes),
                                                         .type = "test",
                                                         .payload = "",
                                                         .rejects = {}});
}

// n3 of three leads epoch 5; its log has two entries of epoch 4.
struct Leader {
  tests::Part part{3, 2};
  core::PeerTable peers = tests::peers_at(part, {0, 1});
  core::ReplicatedLog log = tests::log_of(part, {4, 4});
  core::Sequencer sequencer{part.context(), 5, log};

  void append(std::vector<EventRef> events) { sequencer.append(part.next(), log, events); }
  // All entries are on the leader's own disk now.
  void synced() { ack(2, log.entries().size()); }
  bool ack(Member voter, Seq matched) {
    return sequencer.on_ack(part.next(), {.epoch = 5, .voter = voter, .hops = 0, .matched = matched}, log.entries());
  }
  Seq committable() { return sequencer.committable(part.context(), log); }
};

}  // namespace

TEST_CASE("an entry commits when a quorum holds it and it is of the leader's own epoch") {
  Leader l;
  CHECK(l.ack(0, 2));
  CHECK(l.committable() == 0);  // of epoch 4
  l.append({l.sequencer.make_entry(core::kEpochStarted, "")});
  CHECK(l.committable() == 0);  // only this leader has it
  l.synced();
  CHECK(l.committable() == 0);
  CHECK(l.ack(0, 3));
  CHECK_FALSE(l.ack(0, 3));
  CHECK(l.committable() == 3);  // and entries 1 and 2 with it
  l.log.commit_to(l.part.context(), 5, 3);
  CHECK(l.committable() == 0);
}

TEST_CASE("a leader counts itself only with what is on its disk, and a quorum without it is enough") {
  Leader l;
  l.append({l.sequencer.make_entry(core::kEpochStarted, "")});
  CHECK(l.part.out.list().front().kind == core::Effect::Kind::persist);
  const std::vector<Ack> acks = tests::sent<Ack>(l.part.out);  // to itself, behind that
  REQUIRE(acks.size() == 1);
  CHECK(acks[0].matched == 3);
  l.ack(0, 3);
  CHECK(l.committable() == 0);
  l.ack(1, 3);
  CHECK(l.committable() == 3);
}

TEST_CASE("ORDER does not wait for the leader's disk once the first entry of its epoch is there") {
  Leader l;
  const auto waits = [&] {
    l.sequencer.replicate(l.part.context(), l.log);
    l.sequencer.repeat_last(l.part.context(), 0, l.log, core::Instant::never());
    l.sequencer.send_commit(l.part.context(), 1, l.log);
    std::set<core::After> found;
    for (const core::Effect& effect : l.part.out.list()) {
      const bool order = effect.kind == core::Effect::Kind::send && effect.to != 2;
      if (order || effect.kind == core::Effect::Kind::fact) found.insert(effect.after);
    }
    return found;
  };
  l.append({l.sequencer.make_entry(core::kEpochStarted, "")});
  CHECK(waits() == std::set{core::After::writes});
  l.append({event(0, 1)});
  CHECK(waits() == std::set{core::After::writes});
  l.synced();
  l.append({event(0, 2)});
  CHECK(waits() == std::set{core::After::nothing});
}

TEST_CASE("events wait for their causes and for earlier events of their origin") {
  Leader l;
  CHECK(l.sequencer.offer(l.part.context(), std::vector{event(0, 2)}).empty());
  CHECK(l.sequencer.offer(l.part.context(), std::vector{event(1, 1, {EventId::of(0, 2)})}).empty());
  CHECK(l.sequencer.held_back() == 2);
  CHECK(l.sequencer.offer(l.part.context(), std::vector{event(0, 1)}).size() == 3);
}

TEST_CASE("lost events are asked for all at once, and again if the answer is lost") {
  Leader l;
  const auto asked_after = [&](std::uint64_t number) {
    const std::vector came{event(0, number)};
    l.sequencer.offer(l.part.next(), came);
    l.sequencer.ask_for_gaps(l.part.context(), came, l.peers);
    std::vector<std::uint64_t> firsts;
    for (const core::Resubmit& m : tests::sent<core::Resubmit>(l.part.out)) firsts.push_back(m.first);
    return firsts;
  };
  using Firsts = std::vector<std::uint64_t>;
  CHECK(asked_after(2) == Firsts{1});
  CHECK(asked_after(3).empty());
  CHECK(asked_after(5) == Firsts{4});  // though number 1 is still missing
  CHECK(asked_after(4) == Firsts{1});  // the later question is answered: the answer to the earlier one is lost
  CHECK(asked_after(7) == Firsts{6});
  CHECK(asked_after(1).empty());
  l.part.now = l.part.now + l.part.config.timing.retransmit;
  CHECK(asked_after(8) == Firsts{6});  // no answer
  l.part.now = l.part.now + l.part.config.timing.retransmit;
  CHECK(asked_after(9).empty());  // the waits grow
}

TEST_CASE("a node is asked for lost events even if it had not heard this leader yet when it sent its last heartbeat") {
  Leader l;
  l.peers.on_heartbeat(l.part.context(), 0, {.hears = l.part.members({1}), .last = {}});
  const std::vector came{event(0, 2)};
  l.sequencer.offer(l.part.next(), came);
  l.sequencer.ask_for_gaps(l.part.context(), came, l.peers);
  CHECK(tests::sent<core::Resubmit>(l.part.out).size() == 1);
}

TEST_CASE("an event whose cause stays away is rejected by an entry") {
  Leader l;
  CHECK(l.sequencer.offer(l.part.context(), std::vector{event(0, 1, {EventId::of(1, 7)})}).empty());
  l.part.now = l.part.timers.due(core::Timer::hold);
  const std::vector<EventRef> entries = l.sequencer.on_hold_timer(l.part.context(), l.peers);
  REQUIRE(entries.size() == 1);
  CHECK(entries[0]->type == core::kRejected);
  CHECK(entries[0]->rejects == EventId::of(0, 1));
}

TEST_CASE("followers at the same place share one message, and silent ones get the last entry again") {
  Leader l;
  l.append({event(0, 1), event(0, 2)});
  l.sequencer.replicate(l.part.next(), l.log);
  CHECK(tests::sent<Order>(l.part.out).size() == 2);
  CHECK(l.part.out.messages().size() == 1);
  l.sequencer.replicate(l.part.next(), l.log);
  CHECK(l.part.out.list().empty());
  l.ack(0, 4);
  l.part.now = l.part.timers.due(core::Timer::replicate);
  l.sequencer.on_replicate_timer(l.part.next(), l.log, l.peers);
  CHECK(tests::sent<Order>(l.part.out).size() == 1);  // to n2 alone
}

TEST_CASE("the voters change one at a time, after an entry of this epoch") {
  Leader l;
  l.log.commit_to(l.part.context(), 4, 2);
  CHECK_FALSE(l.sequencer.may_change_voters(l.log));
  l.append({event(0, 1)});
  l.log.commit_to(l.part.context(), 5, 3);
  CHECK(l.sequencer.may_change_voters(l.log));
  l.append({l.sequencer.make_entry(core::kVotersChanged, "0 2")});
  CHECK_FALSE(l.sequencer.may_change_voters(l.log));
  l.log.commit_to(l.part.context(), 5, 4);
  CHECK(l.sequencer.may_change_voters(l.log));
}

TEST_CASE("a leader whose entries do not move gives up after two bounds") {
  Leader l;
  l.synced();
  const core::Duration bound = core::Duration::ms(500);
  CHECK_FALSE(l.sequencer.on_progress_timer(l.part.context(), l.log, bound));
  l.part.now = l.part.now + bound;
  l.ack(0, 1);
  l.committable();  // a quorum has got further: that is progress, though nothing commits
  l.part.now = l.part.now + bound;
  CHECK_FALSE(l.sequencer.on_progress_timer(l.part.context(), l.log, bound));
  l.part.now = l.part.timers.due(core::Timer::progress);
  CHECK(l.sequencer.on_progress_timer(l.part.context(), l.log, bound));
}
