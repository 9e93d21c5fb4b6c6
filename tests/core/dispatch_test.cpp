#include "core/apps/city/dispatch.hpp"

#include <catch2/catch.hpp>

#include "core/app/applications.hpp"
#include "core/apps/city/city.hpp"
#include "core/base/rng.hpp"
#include "tests/core/dispatching.hpp"

using namespace tests;

TEST_CASE("a crash goes from reported to completed, one event for each step") {
  DispatchCity city = DispatchCity::with_all();
  REQUIRE(city.state.crash("x/1"));
  CHECK(city.state.crash("x/1")->age == 1);
  struct Line {
    DispatchStep step;
    std::string ambulance, hospital;
    std::int64_t beds_free;
  };
  const std::vector<Line> story{{DispatchStep::queued, "", "", 2},
                                {DispatchStep::ambulance_allocated, "a", "", 2},
                                {DispatchStep::hospital_allocated, "a", "h", 1},
                                {DispatchStep::dispatched, "a", "h", 1},
                                {DispatchStep::arrived, "a", "h", 1},
                                {DispatchStep::transporting, "a", "h", 1},
                                {DispatchStep::at_hospital, "a", "h", 1},
                                {DispatchStep::completed, "a", "h", 1}};
  for (const Line& line : story) {
    CAPTURE(core::name_of(line.step));
    const auto fact = city.step("x/1", line.step, line.step == DispatchStep::queued ? "" : "a", "h");
    REQUIRE(fact);
    CHECK(fact->crash == "x/1");
    CHECK(fact->step == line.step);
    CHECK(fact->ambulance == line.ambulance);
    CHECK(fact->hospital == line.hospital);
    CHECK(fact->beds_free == line.beds_free);
    if (line.step != DispatchStep::completed) CHECK(city.state.crash("x/1")->cause == city.last());
  }
  CHECK(city.state.crashes().empty());
  CHECK(city.state.by_age().empty());
  CHECK(city.state.completed() == 1);
  CHECK(city.a().free());
  CHECK(city.a().cause == city.last());
  CHECK(city.h().admitted == 1);
}

TEST_CASE("a step that does not come next changes nothing") {
  // Which steps may follow each step; all others change nothing.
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
    for (std::uint8_t step = 0; step < core::kDispatchSteps; ++step) {
      DispatchCity city = DispatchCity::with_all();
      city.steps("x/1", DispatchStep::queued, reached);
      const std::string before = city.bytes();
      const auto wanted = static_cast<DispatchStep>(step);
      const bool fit = std::count(next.begin(), next.end(), wanted) > 0;
      CAPTURE(core::name_of(reached), core::name_of(wanted));
      CHECK(city.step("x/1", wanted, wanted == DispatchStep::queued ? "" : "a", "h").has_value() == fit);
      CHECK((city.bytes() == before) == !fit);
    }
}

TEST_CASE("a step with another ambulance, an unknown crash or an unknown unit changes nothing") {
  DispatchCity city = DispatchCity::with_all();
  city.ambulance("b", at(3, 3));
  CHECK_FALSE(city.step("x/1", DispatchStep::ambulance_allocated, "nobody"));
  CHECK_FALSE(city.step("y/1", DispatchStep::ambulance_allocated, "a"));
  city.steps("x/1", DispatchStep::ambulance_allocated, DispatchStep::ambulance_allocated);
  CHECK_FALSE(city.step("x/1", DispatchStep::hospital_allocated, "b", "h"));
  CHECK_FALSE(city.step("x/1", DispatchStep::hospital_allocated, "a", "nowhere"));
  city.steps("x/1", DispatchStep::hospital_allocated, DispatchStep::dispatched);
  CHECK_FALSE(city.step("x/1", DispatchStep::arrived, "b"));
  CHECK_FALSE(city.step("x/1", DispatchStep::released, "b"));
  CHECK(city.step("x/1", DispatchStep::arrived, "a"));
}

TEST_CASE("a step that was made for an older state of the crash changes nothing, even if it would fit") {
  DispatchCity city = DispatchCity::with_all();
  city.steps("x/1", DispatchStep::ambulance_allocated, DispatchStep::dispatched);
  const core::EventId first = city.state.crash("x/1")->cause;
  city.step("x/1", DispatchStep::released, "a");
  city.steps("x/1", DispatchStep::ambulance_allocated, DispatchStep::dispatched);
  CHECK_FALSE(city.step_after(first, {"x/1", DispatchStep::arrived, "a", {}}));
  CHECK_FALSE(city.step_after({}, {"x/1", DispatchStep::arrived, "a", {}}));
  CHECK(city.step_after(city.state.crash("x/1")->cause, {"x/1", DispatchStep::arrived, "a", {}}));
}

TEST_CASE("a repeated report is recognised by its number") {
  DispatchCity city;
  CHECK(city.report("x", 1));
  CHECK_FALSE(city.report("x", 1));
  CHECK(city.report("x", 2));
  CHECK_FALSE(city.report("x", 1));
  CHECK(city.report("y", 1));
  CHECK(city.state.crashes().size() == 3);
  CHECK(city.state.reports_of("x") == 2);
  CHECK(city.state.reports_of("z") == 0);
  city.ambulance("a", {}), city.hospital("h", {}, 1);
  city.steps("x/1", DispatchStep::ambulance_allocated, DispatchStep::completed);
  CHECK_FALSE(city.report("x", 1));  // over, and still known
}

TEST_CASE("if a car does not count its reports, each one is a new crash") {
  DispatchCity city;
  const auto first = city.report("x", 0), second = city.report("x", 0);
  REQUIRE((first && second));
  CHECK(first->crash == "x/0.1");
  CHECK(second->crash == "x/0.2");
}

TEST_CASE("two crashes, one ambulance: the second must wait until it is free") {
  DispatchCity city = DispatchCity::with_all();
  city.report("y", 1);
  CHECK(city.step("x/1", DispatchStep::ambulance_allocated, "a"));
  CHECK_FALSE(city.step("y/1", DispatchStep::ambulance_allocated, "a"));
  CHECK(city.step("y/1", DispatchStep::queued));
  city.steps("x/1", DispatchStep::hospital_allocated, DispatchStep::at_hospital);
  CHECK_FALSE(city.step("y/1", DispatchStep::ambulance_allocated, "a"));
  city.steps("x/1", DispatchStep::completed, DispatchStep::completed);
  CHECK(city.step("y/1", DispatchStep::ambulance_allocated, "a"));
  CHECK(city.a().crash == "y/1");
}

TEST_CASE("released: ambulance and bed are free for others, and the crash waits again") {
  for (const DispatchStep last :
       {DispatchStep::ambulance_allocated, DispatchStep::hospital_allocated, DispatchStep::transporting}) {
    CAPTURE(core::name_of(last));
    DispatchCity city = DispatchCity::with_all();
    city.steps("x/1", DispatchStep::ambulance_allocated, last);
    const auto fact = city.step("x/1", DispatchStep::released, "a");
    REQUIRE(fact);
    CHECK(fact->ambulance == "a");
    CHECK(fact->hospital == (last == DispatchStep::ambulance_allocated ? "" : "h"));
    CHECK(fact->beds_free == 2);
    CHECK(city.a().free());
    CHECK(city.h().reserved == 0);
    CHECK(city.h().admitted == 0);
    CHECK(city.state.crash("x/1")->ambulance.empty());
    CHECK(city.state.crash("x/1")->age == 1);
    CHECK(city.step("x/1", DispatchStep::ambulance_allocated, "a"));
  }
}

TEST_CASE("beds are reserved, occupied and freed as the hospital counts them") {
  DispatchCity city = DispatchCity::with_all();
  CHECK(city.h().beds_free() == 2);
  city.steps("x/1", DispatchStep::ambulance_allocated, DispatchStep::hospital_allocated);
  CHECK(city.h().beds == 2);
  CHECK(city.h().reserved == 1);
  city.steps("x/1", DispatchStep::dispatched, DispatchStep::at_hospital);
  CHECK(city.h().beds == 1);
  CHECK(city.h().reserved == 0);
  CHECK(city.h().admitted == 1);

  SECTION("a report that does not count the new patient yet") {
    city.hospital("h", at(2, 2), 2, 2, 0, 2);
    CHECK(city.h().beds_free() == 1);
  }
  SECTION("a report that does") {
    city.hospital("h", at(2, 2), 1, 2, 1, 2);
    CHECK(city.h().beds_free() == 1);
  }
  SECTION("the patient leaves") {
    city.hospital("h", at(2, 2), 2, 2, 1, 2);
    CHECK(city.h().beds_free() == 2);
  }
  SECTION("a reserved bed stays reserved, whatever the hospital reports") {
    city.report("y", 1);
    city.steps("x/1", DispatchStep::completed, DispatchStep::completed);
    city.steps("y/1", DispatchStep::ambulance_allocated, DispatchStep::hospital_allocated);
    city.hospital("h", at(2, 2), 0, 2, 1, 2);
    CHECK(city.h().beds_free() == 0);
    CHECK(city.h().beds == 1);
  }
  SECTION("impossible numbers") {
    city.hospital("h", at(2, 2), -5, 2, 1, 2);
    CHECK(city.h().beds_free() == 0);
    city.hospital("h", at(2, 2), INT64_MAX, 3, 99, 2);
    CHECK(city.h().beds_free() == 1'000'000);
  }
}

TEST_CASE("a full hospital gets no patient") {
  DispatchCity city = DispatchCity::with_all();
  city.hospital("h", at(2, 2), 1, 2, 0, 2);
  city.report("y", 1), city.ambulance("b", {});
  CHECK(city.step("x/1", DispatchStep::ambulance_allocated, "a"));
  CHECK(city.step("y/1", DispatchStep::ambulance_allocated, "b"));
  CHECK(city.step("x/1", DispatchStep::hospital_allocated, "a", "h"));
  CHECK_FALSE(city.step("y/1", DispatchStep::hospital_allocated, "b", "h"));
  CHECK(city.h().beds_free() == 0);
}

TEST_CASE("a session is one connection to one server") {
  DispatchCity city;
  city.ambulance("a", at(1, 1), 1, 1, 5);
  const auto where = [&] { return city.a().at.longitude / 1000; };
  CHECK(where() == 1);
  city.ambulance("a", at(2, 2), 1, 1, 5);
  CHECK(where() == 1);  // it has come before
  city.ambulance("a", at(2, 2), 2, 1, 6);
  CHECK(where() == 1);  // not its server
  city.ambulance("a", at(2, 2), 1, 1, 6);
  CHECK(where() == 2);
  city.ambulance("a", at(3, 3), 2, 2, 1);
  CHECK(where() == 3);  // it has moved
  city.ambulance("a", at(4, 4), 1, 1, 7);
  CHECK(where() == 3);  // said before it moved
  CHECK(city.a().server == 2);
  city.gone("a", UnitKind::ambulance, 1);
  CHECK(city.a().here());  // it is not there any more, but here
  city.gone("a", UnitKind::ambulance, 2);
  CHECK_FALSE(city.a().here());
  city.ambulance("a", at(5, 5), 2, 2, 2);
  CHECK_FALSE(city.a().here());  // gone is gone: it has to come anew
  city.ambulance("a", at(5, 5), 2, 3, 1);
  CHECK(city.a().free());
}

TEST_CASE("an ambulance keeps its crash when it moves; it gets none while it is unavailable or lost") {
  DispatchCity city = DispatchCity::with_all();
  city.steps("x/1", DispatchStep::ambulance_allocated, DispatchStep::dispatched);
  city.ambulance("a", at(1, 1), 2, 2);
  CHECK(city.a().crash == "x/1");
  CHECK(city.step("x/1", DispatchStep::arrived, "a"));

  DispatchCity other = DispatchCity::with_all();
  other.ambulance("a", at(1, 1), 1, 1, 2, false);
  CHECK_FALSE(other.step("x/1", DispatchStep::ambulance_allocated, "a"));
  other.ambulance("a", at(1, 1), 1, 1, 3, true);
  other.gone("a", UnitKind::ambulance);
  CHECK_FALSE(other.step("x/1", DispatchStep::ambulance_allocated, "a"));
}

TEST_CASE("an invalid payload changes nothing") {
  DispatchCity city = DispatchCity::with_all();
  const std::string before = city.bytes();
  core::Rng rng{7};
  const auto send = [&](std::string_view type, std::string payload) {
    CHECK_FALSE(city.apply({{}, std::string{type}, std::move(payload)}));
  };
  for (const std::string_view type : {"dispatch.reported", "dispatch.unit", "dispatch.gone", "dispatch.arrived"}) {
    send(type, "");
    send(type, std::string(40, '\xff'));
  }
  const std::string good = core::bytes_of(core::StepTaken{"x/1", DispatchStep::ambulance_allocated, "a", ""});
  for (std::size_t size = 0; size < good.size(); ++size) send("dispatch.queued", good.substr(0, size));
  send("dispatch.ambulance_allocated", good + '\0');
  send("dispatch.reported", core::bytes_of(core::CarCrashReport{"", 1, {}}));
  send("dispatch.reported", core::bytes_of(core::CarCrashReport{"z", 1, {.latitude = 90'000'001, .longitude = 0}}));
  send("dispatch.unit", core::bytes_of(core::UnitReport{.unit = "", .session = 9, .number = 1, .at = {}}));
  send("dispatch.unit", core::bytes_of(core::UnitReport{.unit = "z", .number = 1, .at = {}}));  // no session
  send("dispatch.unit", core::bytes_of(core::UnitReport{.unit = "z", .kind = UnitKind{2}, .session = 1, .at = {}}));
  send("dispatch.gone", core::bytes_of(core::UnitGone{"h", UnitKind{2}, 1}));
  send("dispatch.released", core::bytes_of(core::StepTaken{"x/1", DispatchStep{11}, "", ""}));
  CHECK(city.bytes() == before);
}

TEST_CASE("a restored state equals the saved one, and so do its next steps") {
  core::Config config;
  config.apps.of<core::CityPlan>().dispatch.on = true;
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    CAPTURE(seed);
    core::Rng rng{seed};
    DispatchCity city;
    const auto anything = [&] {
      const std::string unit(1, static_cast<char>('a' + rng.below(3))), car(1, static_cast<char>('x' + rng.below(3)));
      const GeoPoint place =
          at(static_cast<std::int64_t>(rng.below(90)) - 45, static_cast<std::int64_t>(rng.below(90)));
      const std::uint64_t draw = rng.below(8);
      if (draw == 0) city.report(car, rng.below(4), place);
      if (draw == 1) city.ambulance(unit, place, 1, rng.below(3), rng.below(5));
      if (draw == 2) city.hospital(unit, place, 3, rng.below(5), rng.below(3), 1, rng.below(3));
      if (draw == 3) city.gone(unit, rng.below(2) == 0 ? UnitKind::ambulance : UnitKind::hospital, rng.below(3));
      for (const auto& [id, crash] : std::map{city.state.crashes()})
        if (draw > 3)
          city.step(id, DispatchStep(rng.below(core::kDispatchSteps)), crash.ambulance.empty() ? unit : crash.ambulance,
                    unit);
    };
    for (int i = 0; i < 200; ++i) anything();
    core::CityState before{.dispatch = city.state, .lights = {}};
    const std::string bytes = core::bytes_of(before);
    core::CityApplication again(config, 0);
    REQUIRE(again.restore(bytes));
    REQUIRE(again.save() == bytes);
    CHECK_FALSE(again.restore(bytes + "x"));
    CHECK_FALSE(core::Applications{}.restore(bytes));
    const core::Submission next = core::event_of(core::CarCrashReport{"w", 1, at(-3, 4)});
    const core::Event event{{0, 9999}, {}, next.type, next.payload, {}};
    core::AppOutput out;
    again.apply(event, out);
    CHECK(out.facts.size() == 1);
    CHECK(before.dispatch.apply(event).has_value());
    CHECK(again.save() == core::bytes_of(before));
  }
}

TEST_CASE("a corridor that is delivered after the drive changes nothing") {
  core::Config config = tests::group_of(3);
  config.apps.of<core::CityPlan>().dispatch.on = true;
  config.apps.of<core::CityPlan>().lights.intersections = 2;
  core::CityApplication city(config, 0);
  const std::string before = city.save();
  const core::Submission late = core::event_of(core::LightsCorridor{"x/1", DispatchStep::dispatched, {{0, 0}}}, {});
  core::AppOutput out;
  city.apply({{0, 1}, {}, late.type, late.payload, {}}, out);
  CHECK(city.save() == before);
}
