// The key-value store in whole groups, and what its checker notices.
#include <catch2/catch.hpp>

#include "core/group/settings.hpp"
#include "tests/sim/decode_support.hpp"
#include "tests/sim/records.hpp"
#include "tests/sim/world_support.hpp"

using Names = std::set<std::string>;

namespace {

// Results made by hand. Each operation is delivered at a number, with a result, at one node.
struct StoreRun : records::HandMadeRun {
  StoreRun() : HandMadeRun{with_store()} { start_all(); }

  static sim::Scenario with_store() {
    sim::Scenario scenario = records::group_of(3);
    scenario.group.apps.of<core::KeyValuePlan>().on = true;
    scenario.expect.all_invariants = false;
    scenario.expect.invariants = {"linearizable"};
    return scenario;
  }
  StoreRun& result(core::Member node, core::Seq seq, const char* operation, const char* result) {
    deliver(node, seq, core::EventId::of(0, seq));
    const core::Details details{.text = operation, .detail = result};
    put(core::Kind::application, node, {.more = &details});
    return *this;
  }
};

}  // namespace

TEST_CASE("linearizable: the results are those of one store") {
  StoreRun log;
  log.result(0, 1, "kv.put x 1", "x = 1").result(1, 1, "kv.put x 1", "x = 1");
  log.result(0, 2, "kv.cas x 1 2", "x = 2");
  SECTION("at every node") {
    log.result(1, 2, "kv.cas x 1 2", "x = 2").result(1, 3, "kv.get x", "x = 2").result(0, 3, "kv.get x", "x = 2");
    CHECK(log.broken().empty());
  }
  SECTION("not if a node has lost a write") {
    log.result(1, 2, "kv.cas x 1 2", "x = none, not 1");
    CHECK(log.broken() == Names{"linearizable"});
    CHECK(log.fresh[0].detail ==
          "n2 has the result \"kv.cas x 1 2: x = none, not 1\" at number 2, not \"kv.cas x 1 2: x = 2\"");
  }
  SECTION("not if all nodes are wrong alike") {
    log.result(0, 3, "kv.cas x 1 3", "x = 3").result(1, 3, "kv.cas x 1 3", "x = 3");
    CHECK(log.broken() == Names{"linearizable"});
  }
}

TEST_CASE("linearizable: what is submitted after an acknowledgement comes after it in the log") {
  StoreRun log;
  const core::EventId first = core::EventId::of(0, 1), second = core::EventId::of(1, 1);
  const core::Event read{.id = second, .depends_on = {}, .type = "kv.get", .payload = "x", .rejects = {}};
  const bool late = GENERATE(false, true);
  if (!late) log.put(core::Kind::submit, 1, {.id = second, .event = &read});
  log.ack(first, 5);
  if (late) log.put(core::Kind::submit, 1, {.id = second, .event = &read});
  log.deliver(0, 4, second);
  CHECK(log.broken() == (late ? Names{"linearizable"} : Names{}));
}

TEST_CASE("the key-value store survives fail-over, snapshots and restarts") {
  using core::Duration;
  sim::Scenario scenario = world_test::scenario_of(3, Duration::s(40));
  scenario.group.snapshot_every = 50;
  scenario.network.loss_ppm = 20'000;
  scenario.workload = {world_test::load(Duration::ms(20), Duration::s(2), Duration::s(25))};
  scenario.workload[0].kv_keys = 3;
  scenario.group.apps.of<core::KeyValuePlan>().on = true;
  scenario.faults = {world_test::at(Duration::s(5), sim::Crash{world_test::named({2})}, Duration::s(4)),
                     world_test::at(Duration::s(12), sim::Isolate{world_test::named({0})}, Duration::s(5)),
                     world_test::at(Duration::s(20), sim::Crash{world_test::named({0, 1, 2})}, Duration::s(1))};
  core::seal(scenario.group);
  const world_test::Run run = world_test::run(scenario);
  for (const sim::Violation& violation : run.outcome.judgement.violations) UNSCOPED_INFO(violation.detail);
  CHECK(run.outcome.judgement.passed);
  CHECK(run.log.of(core::Kind::snapshot).size() > 0);
  const auto failed = [](const world_test::Note& note) { return note.more.detail.find(", not ") != std::string::npos; };
  CHECK(run.log.of(core::Kind::application, 0).size() > 900);
  CHECK(run.log.those(failed).size() > 100);
}

TEST_CASE("kv: operations of a scenario, and that the group has the store") {
  using namespace decode_support;
  CHECK_FALSE(good(with_nodes("")).group.apps.of<core::KeyValuePlan>().on);
  CHECK(good(with_nodes("workload: [{submit: 5/s, kv_keys: 4}]\n")).group.apps.of<core::KeyValuePlan>().on);
  const sim::Scenario scenario = good(with_nodes("workload: [{event: a, from: n1, at: 1s, kv: put x 1}]\n"));
  CHECK(scenario.group.apps.of<core::KeyValuePlan>().on);
  CHECK(scenario.events.at(0).kv == "put x 1");
}
