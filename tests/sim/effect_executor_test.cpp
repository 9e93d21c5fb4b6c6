// Effects made by hand, executed one by one.
#include <catch2/catch.hpp>

#include "sim/run/world/effect_executor.hpp"
#include "sim/run/world/simulated_lamps.hpp"
#include "tests/sim/world_support.hpp"

using namespace world_test;
using sim::EffectBatch;

namespace {

using Next = sim::EffectExecutor::Next;

// An executor with everything that it needs.
struct Fixture {
  sim::Scenario scenario = scenario_of(3, Duration::s(1));
  RecordLog log;
  std::vector<core::RecordSink*> sinks{&log};
  sim::Timeline timeline;
  sim::Network network{scenario, 1};
  sim::Recorder recorder{scenario, timeline, sinks};
  sim::Transport transport{scenario, timeline, network, recorder, nullptr};
  sim::SimulatedLamps lamps{scenario, 1, timeline, recorder};
  sim::EffectExecutor executor{transport, recorder, lamps};
  sim::SimulatedHost host;
  EffectBatch batch;

  Fixture() {
    host.node = std::make_unique<sim::NodeActor>(scenario.group, Member{0}, core::PersistentState{}, core::Rng{1});
    host.status.state = sim::ProcessState::up;
    batch.node = 0;
    batch.write_through = true;
  }
  Next next() { return executor.execute_next(batch, host); }
};

core::Record fact(Kind kind) {
  core::Record record;
  record.kind = kind;
  record.node = 0;
  return record;
}

}  // namespace

TEST_CASE("the disk changes when its effect is carried out, not before") {
  Fixture test;
  test.batch.effects.persist(core::PromiseMade{4, 2});
  test.batch.effects.persist(core::PromiseMade{5, 1});
  CHECK(test.host.disk.synced().promised == 0);
  test.next();
  CHECK(test.host.disk.synced().promised == 4);
  test.next();
  CHECK(test.host.disk.synced().promised == 5);
  CHECK(test.host.disk.synced().vote == 1);
  CHECK(test.batch.done());
}

TEST_CASE("a broadcast is one message that stays until its last receiver has it") {
  Fixture test;
  const std::uint32_t message = test.batch.effects.make(0, core::Claim{9}, {});
  test.batch.effects.send(1, message);
  test.batch.effects.send(2, message);
  test.next();
  test.next();
  test.executor.release(test.batch);
  const std::vector<Note> sent = test.log.of(Kind::send);
  REQUIRE(sent.size() == 2);
  CHECK(sent[0].record.peer == 1);
  CHECK(sent[1].record.peer == 2);
  CHECK(sent[0].record.type == core::MessageType::claim);
  sim::Due first, second;
  REQUIRE(test.timeline.next(core::Instant{} + Duration::s(1), first));
  REQUIRE(test.timeline.next(core::Instant{} + Duration::s(1), second));
  CHECK(first.arg == second.arg);
  test.transport.release(first.arg);
  CHECK(test.transport.message(second) == core::Message{0, core::Claim{9}});
  CHECK(sent[1].record.number == second.insertion_number());
}

TEST_CASE("facts are recorded with the present time, and some update the host") {
  Fixture test;
  core::Record leads = fact(Kind::role);
  leads.role = core::Role::leader;
  leads.epoch = 6;
  core::Record submitted = fact(Kind::submit);
  submitted.id = core::EventId::of(0, 3);
  const auto event = std::make_shared<const core::Event>();
  test.batch.effects.fact(leads);
  test.batch.effects.fact(submitted, event);
  CHECK(test.next() == Next::effect);
  CHECK(test.host.status.leads == 6);
  CHECK(test.next() == Next::effect);
  CHECK(test.host.last_submitted == submitted.id);
  CHECK(test.recorder.count(Kind::role) == 1);
  CHECK(test.log.notes.size() == 2);
  leads.role = core::Role::follower;
  test.batch.effects.fact(leads);
  test.next();
  CHECK(test.host.status.leads == 0);
}

TEST_CASE("a node that stops itself executes no further effects") {
  Fixture test;
  test.batch.effects.fact(fact(Kind::violation),
                          core::Details{.text = "epoch_leader", .detail = "two", .nodes = {}, .closed = {}});
  test.batch.effects.fact(fact(Kind::crash));
  test.batch.effects.persist(core::PromiseMade{4, 2});
  CHECK(test.next() == Next::effect);
  CHECK(test.next() == Next::stop);
  CHECK(test.recorder.count(Kind::violation) == 1);
  CHECK(test.recorder.count(Kind::crash) == 0);  // whoever carries the crash out records it
  CHECK_FALSE(test.batch.done());
  test.executor.release(test.batch);
  CHECK(test.batch.done());
  CHECK(test.host.disk.synced().promised == 0);
}

TEST_CASE("where syncs take time, all writes of a step share one sync, and a snapshot has its own") {
  const sim::LatencyTable latency{{sim::Latency::Shape::fixed, Duration::ms(5), {}}};
  Fixture test;
  test.host.disk = sim::Disk{&latency};
  test.batch.write_through = false;
  test.batch.effects.fact(fact(Kind::commit));
  test.batch.effects.persist(core::PromiseMade{4, 2});
  test.batch.effects.fact(fact(Kind::deliver));
  test.batch.effects.persist(core::PromiseMade{5, 1});
  test.batch.effects.persist(core::SnapshotTaken{});
  test.batch.effects.persist(core::PromiseMade{6, 0});
  const auto until_it_waits = [&] {
    while (!test.batch.done() && test.next() != Next::wait) {
    }
  };
  const auto sync = [&] {
    test.host.disk.begin_sync();
    CHECK(test.host.disk.sync());
    CHECK(test.batch.needs <= test.host.disk.safe());
    test.batch.waits = false;
  };
  until_it_waits();
  CHECK(test.log.of(Kind::commit).size() == 1);
  CHECK(test.log.of(Kind::deliver).empty());
  CHECK(test.host.disk.unsynced() == 2);
  sync();
  until_it_waits();
  CHECK(test.log.of(Kind::deliver).size() == 1);
  CHECK(test.host.disk.synced().promised == 5);
  CHECK(test.host.disk.unsynced() == 2);
  sync();
  until_it_waits();
  CHECK(test.batch.done());
  CHECK(test.host.disk.synced().promised == 6);
}

TEST_CASE("what rests on no write leaves before the sync, once") {
  const sim::LatencyTable latency{{sim::Latency::Shape::fixed, Duration::ms(5), {}}};
  Fixture test;
  test.host.disk = sim::Disk{&latency};
  test.batch.write_through = false;
  core::Effects& effects = test.batch.effects;
  effects.persist(core::PromiseMade{4, 2});
  effects.send(1, effects.make(0, core::Promise{}, {}));
  effects.send(1, effects.make(0, core::Order{}, {}), core::After::nothing);
  effects.send(0, effects.make(0, core::Ack{}, {}));
  while (test.next() != Next::wait) {
  }
  REQUIRE(test.log.of(Kind::send).size() == 1);
  CHECK(test.log.of(Kind::send)[0].record.type == core::MessageType::order);
  CHECK(test.host.backlog.own_messages.empty());
  test.host.disk.begin_sync();
  CHECK(test.host.disk.sync());
  test.batch.waits = false;
  while (!test.batch.done()) test.next();
  REQUIRE(test.log.of(Kind::send).size() == 2);
  CHECK(test.log.of(Kind::send)[1].record.type == core::MessageType::promise);
  CHECK(test.host.backlog.own_messages.size() == 1);
}

TEST_CASE("a full disk takes no write: the node stops") {
  Fixture test;
  CHECK_FALSE(test.host.disk.set({.full = true}));
  test.batch.effects.fact(fact(Kind::commit));
  test.batch.effects.persist(core::PromiseMade{4, 2});
  CHECK(test.next() == Next::effect);
  CHECK(test.next() == Next::stop);
  CHECK(test.host.disk.synced().promised == 0);
}
