#include <catch2/catch.hpp>

#include "core/apps/city/events.hpp"
#include "tests/sim/records.hpp"

using namespace records;
using core::DispatchStep;
using Names = std::set<std::string>;

namespace {

// A group with dispatch, in which each node delivers an event and says what has come of it.
struct City {
  HandMadeRun log;
  std::map<Member, core::Seq> seq{};
  std::uint64_t submitted = 0;
  std::map<std::string, EventId> last{};  // by crash

  static sim::Scenario scenario(std::size_t nodes) {
    sim::Scenario scenario = group_of(nodes);
    scenario.group.apps.of<core::CityPlan>().dispatch.on = true;
    return scenario;
  }
  explicit City(std::size_t nodes = 2) : City{scenario(nodes)} {}
  explicit City(const sim::Scenario& scenario) : log{scenario} { log.start_all(); }

  // n1 submits an event after these causes; everybody delivers it.
  EventId event(std::vector<EventId> causes) {
    const EventId id = EventId::of(n1, ++submitted);
    log.submit(id, std::move(causes));
    return id;
  }
  City& tell(Member node, EventId id, const core::DispatchFact& fact) {
    log.deliver(node, ++seq[node], id);
    const core::Details more = core::details_of(fact);
    log.put(Kind::dispatch, node, {.more = &more});
    return *this;
  }
  // At all nodes, after the crash's previous step.
  City& step(const std::string& crash, DispatchStep step, const std::string& ambulance = "",
             const std::string& hospital = "", std::int64_t beds = 1) {
    const EventId id = event(last.contains(crash) ? std::vector{last[crash]} : std::vector<EventId>{});
    last[crash] = id;
    for (Member node = 0; node < log.scenario.group.size(); ++node)
      tell(node, id, {.crash = crash, .step = step, .ambulance = ambulance, .hospital = hospital, .beds_free = beds});
    return *this;
  }
  City& steps(const std::string& crash, DispatchStep first, DispatchStep until) {
    for (auto s = static_cast<std::uint8_t>(first); s <= static_cast<std::uint8_t>(until); ++s) {
      const auto now = static_cast<DispatchStep>(s);
      step(crash, now, now >= DispatchStep::ambulance_allocated ? "a" : "",
           now >= DispatchStep::hospital_allocated ? "h" : "");
    }
    return *this;
  }
  [[nodiscard]] std::string first_words() const { return log.fresh.empty() ? "" : log.fresh[0].detail; }
};

}  // namespace

TEST_CASE("dispatch: a whole workflow, also with a release in the middle, breaks nothing") {
  City city;
  city.steps("x", DispatchStep::reported, DispatchStep::arrived).step("x", DispatchStep::released, "a", "h");
  city.steps("x", DispatchStep::ambulance_allocated, DispatchStep::completed);
  city.steps("y", DispatchStep::reported, DispatchStep::completed);
  CHECK(city.log.broken().empty());
}

TEST_CASE("no_double_dispatch: an ambulance serves one crash at a time") {
  City city;
  city.step("x", DispatchStep::reported)
      .step("y", DispatchStep::reported)
      .step("x", DispatchStep::ambulance_allocated, "a");
  SECTION("two at once") {
    city.step("y", DispatchStep::ambulance_allocated, "a");
    CHECK(city.first_words() == "at n1 a serves x and y");
    CHECK(city.log.broken() == Names{"no_double_dispatch"});
  }
  SECTION("one after the other") {
    city.step("x", DispatchStep::released, "a").step("y", DispatchStep::ambulance_allocated, "a");
    CHECK(city.log.broken().empty());
  }
  SECTION("a node that begins anew knows nothing of before") {
    city.log.crash(n1).restart(n1, city.seq[n1]);
    city.tell(n1, city.event({}), {"y", DispatchStep::dispatched, "a", "h", 0});
    CHECK(city.log.broken().empty());
  }
}

TEST_CASE("beds: never below zero") {
  City city;
  city.step("x", DispatchStep::reported, "", "", 0).step("x", DispatchStep::ambulance_allocated, "a", "", 0);
  SECTION("the last one") {
    city.step("x", DispatchStep::hospital_allocated, "a", "h", 0);
    CHECK(city.log.broken().empty());
  }
  SECTION("one more") {
    city.step("x", DispatchStep::hospital_allocated, "a", "h", -1);
    CHECK(city.first_words() == "at n1 h has -1 beds free when x is hospital_allocated");
    CHECK(city.log.broken() == Names{"beds"});
  }
}

TEST_CASE("workflow_order: every step that does not come next is out of order") {
  const std::vector<std::pair<DispatchStep, std::vector<DispatchStep>>> fits{
      {DispatchStep::reported, {DispatchStep::queued, DispatchStep::ambulance_allocated}},
      {DispatchStep::queued, {DispatchStep::ambulance_allocated}},
      {DispatchStep::ambulance_allocated, {DispatchStep::hospital_allocated, DispatchStep::released}},
      {DispatchStep::hospital_allocated, {DispatchStep::dispatched, DispatchStep::released}},
      {DispatchStep::dispatched, {DispatchStep::arrived, DispatchStep::released}},
      {DispatchStep::arrived, {DispatchStep::transporting, DispatchStep::released}},
      {DispatchStep::transporting, {DispatchStep::at_hospital, DispatchStep::released}},
      {DispatchStep::at_hospital, {DispatchStep::completed}},
      {DispatchStep::completed, {}}};
  for (const auto& [reached, next] : fits)
    for (std::uint8_t s = 0; s < core::kDispatchSteps; ++s) {
      const auto wanted = static_cast<DispatchStep>(s);
      City city{1};
      city.steps("x", DispatchStep::reported, reached);
      city.step("x", wanted, "a", "h");
      const bool fit = std::count(next.begin(), next.end(), wanted) > 0;
      CAPTURE(core::name_of(reached), core::name_of(wanted));
      CHECK(city.log.broken() == (fit ? Names{} : Names{"workflow_order"}));
    }
}

TEST_CASE("workflow_order: units, causes, the beginning and the end") {
  City city{1};
  SECTION("nobody has reported it") {
    city.step("x", DispatchStep::ambulance_allocated, "a");
    CHECK(city.first_words() == "at n1 x is ambulance_allocated before it was reported");
  }
  SECTION("without an ambulance") {
    city.step("x", DispatchStep::reported).step("x", DispatchStep::ambulance_allocated);
    CHECK(city.first_words() == "at n1 x is ambulance_allocated without an ambulance");
  }
  SECTION("without a hospital") {
    city.steps("x", DispatchStep::reported, DispatchStep::hospital_allocated).step("x", DispatchStep::dispatched, "a");
    CHECK(city.first_words() == "at n1 x is dispatched without a hospital");
  }
  SECTION("another ambulance goes on") {
    city.steps("x", DispatchStep::reported, DispatchStep::dispatched).step("x", DispatchStep::arrived, "b", "h");
    CHECK(city.first_words() == "at n1 x is arrived by b for h, though it was given a and h");
  }
  SECTION("another hospital") {
    city.steps("x", DispatchStep::reported, DispatchStep::dispatched).step("x", DispatchStep::arrived, "a", "g");
    CHECK(city.first_words() == "at n1 x is arrived by a for g, though it was given a and h");
  }
  SECTION("completed twice") {
    city.steps("x", DispatchStep::reported, DispatchStep::completed).step("x", DispatchStep::completed, "a", "h");
    CHECK(city.first_words() == "at n1 x is completed after it was completed");
  }
  SECTION("a step that does not name its cause") {
    city.steps("x", DispatchStep::reported, DispatchStep::ambulance_allocated);
    city.tell(n1, city.event({}), {"x", DispatchStep::hospital_allocated, "a", "h", 0});
    CHECK(city.first_words() ==
          "at n1 x is hospital_allocated by n1:4, which does not depend on n1:3, by which it was ambulance_allocated");
  }
  CHECK(city.log.broken() == Names{"workflow_order"});
}

TEST_CASE("workflow_order: each way to break it is a condition of its own") {
  City early{1}, unfit{1}, late{1};
  early.step("x", DispatchStep::ambulance_allocated, "a");
  unfit.step("x", DispatchStep::reported).step("x", DispatchStep::ambulance_allocated);
  late.steps("x", DispatchStep::reported, DispatchStep::completed).step("x", DispatchStep::completed, "a", "h");
  std::set<std::string> conditions;
  for (const City* city : {&early, &unfit, &late}) {
    REQUIRE(city->log.fresh.size() == 1);
    conditions.insert(city->log.fresh[0].condition);
  }
  CHECK(conditions.size() == 3);
}

TEST_CASE("workflow_order: a node that has received a state may go on from anywhere, but in order") {
  City city;
  const EventId first = city.event({}), second = city.event({first});
  city.tell(n1, first, {"x", DispatchStep::reported, "", "", 0})
      .tell(n1, second, {"x", DispatchStep::queued, "", "", 0});
  city.log.snapshot(n2, 2);
  city.seq[n2] = 2;
  const EventId third = city.event({second}), fourth = city.event({third});
  city.tell(n2, third, {"x", DispatchStep::ambulance_allocated, "a", "", 0});
  SECTION("the next step") {
    city.tell(n2, fourth, {"x", DispatchStep::hospital_allocated, "a", "h", 0});
    CHECK(city.log.broken().empty());
  }
  SECTION("another") {
    city.tell(n2, fourth, {"x", DispatchStep::arrived, "a", "h", 0});
    CHECK(city.log.broken() == Names{"workflow_order"});
  }
}

TEST_CASE("completed: every crash that was acknowledged early enough is completed") {
  sim::Scenario scenario = City::scenario(1);
  scenario.expect.completed_all = true;
  City city{scenario};
  const auto verdict = [&] {
    const sim::Judgement judgement = city.log.end_s(60);
    REQUIRE(judgement.expectations.size() == 1);
    REQUIRE(judgement.expectations[0].name == "completed");
    return std::pair{judgement.expectations[0].held, judgement.expectations[0].detail};
  };
  const core::Submission report = core::event_of(core::CarCrashReport{"x", 1, {}});
  const EventId id = EventId::of(n1, 1);
  core::Event event{id, {}, report.type, report.payload, {}};
  const auto submit = [&] { city.log.put(Kind::submit, n1, {.id = id, .event = &event}); };
  SECTION("nothing was acknowledged") {
    submit();
    CHECK(verdict() == std::pair{false, std::string{"no crash was acknowledged by 45.000 s"}});
  }
  SECTION("acknowledged and forgotten") {
    submit();
    city.log.at_s(45).ack(id, 1);
    CHECK(verdict() ==
          std::pair{false, std::string{"1 of 1 crash acknowledged by 45.000 s not completed, the first x/1"}});
  }
  SECTION("reported without an ack: a car that has moved here sees that") {
    submit();
    city.tell(n1, id, {"x/1", DispatchStep::reported, "", "", 0});
    CHECK(verdict().second == "1 of 1 crash acknowledged by 45.000 s not completed, the first x/1");
  }
  SECTION("acknowledged too late to ask for it") {
    submit();
    city.log.at_s(46).ack(id, 1);
    CHECK_FALSE(verdict().first);
  }
  SECTION("completed") {
    submit();
    city.submitted = 1, city.last["x/1"] = id;
    city.tell(n1, id, {"x/1", DispatchStep::reported, "", "", 0});
    city.log.at_s(45).ack(id, 1);
    city.steps("x/1", DispatchStep::queued, DispatchStep::completed);
    CHECK(verdict() == std::pair{true, std::string{"1 crash acknowledged by 45.000 s, all completed"}});
  }
}
