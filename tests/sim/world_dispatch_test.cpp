// The clients of dispatch in small groups on a perfect network.
#include <algorithm>
#include <catch2/catch.hpp>
#include <map>
#include <set>

#include "core/apps/city/facts.hpp"
#include "core/group/settings.hpp"
#include "tests/sim/world_support.hpp"

using namespace world_test;
using core::DispatchStep;

namespace {

sim::Scenario city_of(std::size_t nodes, Duration duration, Duration stop) {
  sim::Scenario scenario = scenario_of(nodes, duration);
  scenario.group.apps.of<core::CityPlan>().dispatch.on = true;
  core::seal(scenario.group);
  sim::DispatchLoad load;
  load.cars = 3, load.ambulances = 2, load.hospitals = 2, load.beds = 2;
  load.start = Duration::s(3), load.stop = stop;
  load.crash_every = Duration::s(2), load.leg = Duration::s(1), load.handover = Duration::s(1);
  load.stay = Duration::s(6);
  scenario.dispatch = load;
  scenario.expect.completed_all = true;
  scenario.expect.settle = Duration::s(8);
  return scenario;
}

void check_passed(const Run& run) {
  for (const sim::Violation& violation : run.outcome.judgement.violations)
    UNSCOPED_INFO(violation.invariant << ": " << violation.detail);
  for (const sim::Expectation& expectation : run.outcome.judgement.expectations)
    UNSCOPED_INFO(expectation.name << ": " << expectation.detail);
  CHECK(run.outcome.judgement.passed);
}

// The dispatch records of one node.
std::vector<Note> steps_at(const Run& run, Member node) {
  return run.log.of(Kind::dispatch, node);
}
std::size_t count(const std::vector<Note>& notes, DispatchStep step) {
  return static_cast<std::size_t>(std::count_if(notes.begin(), notes.end(), [&](const Note& note) {
    return core::fact_in<core::DispatchFact>(note.more).step == step;
  }));
}

}  // namespace

TEST_CASE("every crash is completed once, and all nodes write the same dispatch records") {
  const Run run = world_test::run(city_of(3, Duration::s(40), Duration::s(20)));
  check_passed(run);
  const std::vector<Note> first = steps_at(run, 0);
  CHECK(count(first, DispatchStep::reported) == 9);
  CHECK(count(first, DispatchStep::completed) == 9);
  CHECK(count(first, DispatchStep::released) == 0);
  for (Member node = 1; node < 3; ++node) {
    const std::vector<Note> other = steps_at(run, node);
    REQUIRE(other.size() == first.size());
    for (std::size_t i = 0; i < first.size(); ++i) {
      CHECK(core::fact_in<core::DispatchFact>(other[i].more).crash ==
            core::fact_in<core::DispatchFact>(first[i].more).crash);
      CHECK(core::fact_in<core::DispatchFact>(other[i].more).step ==
            core::fact_in<core::DispatchFact>(first[i].more).step);
      CHECK(core::fact_in<core::DispatchFact>(other[i].more).beds_free ==
            core::fact_in<core::DispatchFact>(first[i].more).beds_free);
    }
  }
}

TEST_CASE("each leg and the handover take the configured time") {
  const Run run = world_test::run(city_of(3, Duration::s(40), Duration::s(20)));
  std::map<std::string, std::map<DispatchStep, std::int64_t>> times;
  for (const Note& note : steps_at(run, 0)) {
    const auto fact = core::fact_in<core::DispatchFact>(note.more);
    times[fact.crash][fact.step] = ms(note.record.at);
  }
  REQUIRE(times.size() == 9);
  for (auto& [crash, at] : times) {
    CAPTURE(crash);
    for (const auto& [from, to] : {std::pair{DispatchStep::dispatched, DispatchStep::arrived},
                                   std::pair{DispatchStep::arrived, DispatchStep::transporting},
                                   std::pair{DispatchStep::transporting, DispatchStep::at_hospital},
                                   std::pair{DispatchStep::at_hospital, DispatchStep::completed}}) {
      CHECK(at[to] - at[from] >= 1000);
      CHECK(at[to] - at[from] <= 1500);
    }
  }
}

TEST_CASE("beds become free again: more patients than beds are treated, never too many at a time") {
  sim::Scenario scenario = city_of(3, Duration::s(80), Duration::s(30));
  scenario.dispatch->hospitals = 1;
  const Run run = world_test::run(scenario);
  check_passed(run);
  std::int64_t least = 9;
  for (const Note& note : steps_at(run, 0))
    least = std::min(least, core::fact_in<core::DispatchFact>(note.more).beds_free);
  CHECK(least == 0);
  CHECK(count(steps_at(run, 0), DispatchStep::completed) == 14);
}

TEST_CASE("clients of a dead server move to the next one, and a repeated report is one crash") {
  sim::Scenario scenario = city_of(3, Duration::s(60), Duration::s(20));
  scenario.faults = {at(Duration::ms(9'020), sim::Crash{named({0})})};
  const Run run = world_test::run(scenario);
  check_passed(run);
  std::set<std::string> reported;
  for (const Note& note : steps_at(run, 1))
    if (core::fact_in<core::DispatchFact>(note.more).step == DispatchStep::reported)
      CHECK(reported.insert(core::fact_in<core::DispatchFact>(note.more).crash).second);
  CHECK(reported.size() == 9);
  CHECK(count(steps_at(run, 1), DispatchStep::completed) == 9);
}

TEST_CASE("clients leave a server that does not answer") {
  sim::Scenario scenario = city_of(3, Duration::s(60), Duration::s(20));
  scenario.faults = {at(Duration::s(6), sim::Pause{named({0})})};
  const Run run = world_test::run(scenario);
  check_passed(run);
  CHECK(count(steps_at(run, 1), DispatchStep::completed) == 9);
}

TEST_CASE("an ambulance that is away for long loses its crash; after a short absence it keeps it") {
  const bool for_long = GENERATE(true, false);
  sim::Scenario scenario = city_of(3, Duration::s(60), Duration::s(4));
  scenario.dispatch->ambulances = 1;
  scenario.dispatch->leg = Duration::s(4);
  scenario.group.apps.of<core::CityPlan>().dispatch.give_back = Duration::s(3);
  core::seal(scenario.group);
  scenario.dispatch->away = {{"ambulance1", Duration::s(6), for_long ? Duration::s(10) : Duration::s(2)}};
  const Run run = world_test::run(scenario);
  check_passed(run);
  CHECK(count(steps_at(run, 0), DispatchStep::released) == (for_long ? 1 : 0));
  CHECK(count(steps_at(run, 0), DispatchStep::completed) == 1);
}

TEST_CASE("the same seed gives the same run, another seed other places") {
  const sim::Scenario scenario = city_of(3, Duration::s(20), Duration::s(10));
  CHECK(world_test::run(scenario, 5).outcome.digest == world_test::run(scenario, 5).outcome.digest);
  CHECK_FALSE(world_test::run(scenario, 5).outcome.digest == world_test::run(scenario, 6).outcome.digest);
}
