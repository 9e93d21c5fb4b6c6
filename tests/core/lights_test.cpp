// The replicated state of the traffic lights, and what a leader proposes for them.
#include "core/apps/city/lights.hpp"

#include <algorithm>
#include <catch2/catch.hpp>

#include "core/apps/city/events.hpp"
#include "core/apps/city/lights_controller.hpp"
#include "core/base/rng.hpp"

using core::Duration;
using core::Instant;
using core::LampCommand;
using core::LightsPlan;

namespace {

constexpr std::uint32_t kDriftPpm = 5'000;

Instant at_s(std::int64_t seconds) {
  return Instant{} + Duration::s(seconds);
}

// The lights of one city, and events that happen to them. Calls are counted from 1 here.
struct City {
  LightsPlan plan;
  core::Lights lights;

  explicit City(std::uint32_t approaches = 4) {
    plan.intersections = 1;
    plan.approaches = approaches;
    lights = core::Lights{plan};
  }

  template <class T>
  std::vector<LampCommand> happens(const T& value) {
    core::Submission event = core::event_of(value);
    std::vector<LampCommand> orders;
    lights.apply(
        {.id = {}, .depends_on = {}, .type = std::move(event.type), .payload = std::move(event.payload), .rejects = {}},
        plan, orders);
    return orders;
  }
  std::vector<LampCommand> call(std::uint32_t phase, std::uint64_t number) {
    return happens(core::LightsCall{0, phase, plan.phases() + number});
  }
  void ready(std::uint32_t approach, std::uint64_t call, Instant clock = at_s(100)) {
    happens(core::LightsReady{{0, approach}, plan.phases() + call, 9, clock});
  }
  std::vector<LampCommand> green(std::uint64_t call, std::uint64_t number) {
    return happens(core::LightsGreen{0, plan.phases() + call, number});
  }
  void red(std::uint32_t approach, std::uint64_t over) { happens(core::LightsRed{{0, approach}, over}); }
  [[nodiscard]] const core::Intersection& at() const { return lights.intersections()[0]; }
};

std::vector<std::uint32_t> approaches_of(const std::vector<LampCommand>& orders) {
  std::vector<std::uint32_t> list;
  for (const LampCommand& order : orders) list.push_back(order.lamp.approach);
  return list;
}

// What a leader proposes at that time.
std::vector<core::Proposal> proposals(core::LightsController& keeper, City& city, Instant now) {
  std::vector<core::Proposal> out;
  keeper.observe(now, city.lights, city.plan);
  keeper.propose(now, city.lights, city.plan, out);
  return out;
}

std::vector<std::string> proposed(core::LightsController& keeper, City& city, Instant now) {
  std::vector<std::string> types;
  for (const core::Proposal& proposal : proposals(keeper, city, now)) types.push_back(proposal.event.type);
  return types;
}

// The phase that a leader calls at that time. REQUIRES: it proposes a call and nothing else.
std::uint32_t called_phase(core::LightsController& keeper, City& city, Instant now) {
  const auto out = proposals(keeper, city, now);
  REQUIRE(out.size() == 1);
  return core::value_in<core::LightsCall>(out[0].event.payload).value().phase;
}

using Types = std::vector<std::string>;

}  // namespace

TEST_CASE("only lamps that are ready get a green; its lease begins with their answer") {
  City city;
  CHECK(approaches_of(city.call(0, 1)) == std::vector<std::uint32_t>{0, 2});
  city.ready(2, 1, at_s(50));
  city.ready(1, 1);  // of the other phase
  const std::vector<LampCommand> orders = city.green(1, 1);
  REQUIRE(approaches_of(orders) == std::vector<std::uint32_t>{2});
  CHECK(orders[0].action == LampCommand::Action::green);
  CHECK(orders[0].until == at_s(50) + city.plan.lease());
  CHECK(orders[0].number == 1);
  CHECK(city.at().approaches[2].open());
  CHECK_FALSE(city.at().approaches[0].open());
}

TEST_CASE("a node that has got the state from another one can command the green that it has missed") {
  City city;
  const auto repeated = [&] {
    std::vector<LampCommand> orders;
    city.lights.repeat_greens(city.plan, orders);
    return orders;
  };
  CHECK(repeated().empty());
  city.call(0, 1), city.ready(0, 1, at_s(50)), city.ready(2, 1, at_s(51));
  const std::vector<LampCommand> orders = city.green(1, 1);
  REQUIRE(repeated().size() == 2);
  CHECK(core::bytes_of(repeated()[1]) == core::bytes_of(orders[1]));
  SECTION("not once it is over") {
    city.red(0, 1);
    CHECK(approaches_of(repeated()) == std::vector<std::uint32_t>{2});
  }
  SECTION("nor without a lease") {
    city.plan.leases = false;
    CHECK(repeated().empty());
  }
  SECTION("nor with the clocks that answer another call") {
    city.call(0, 2), city.ready(2, 2, at_s(70));
    CHECK(repeated().empty());
  }
}

TEST_CASE("an event that was made from an older state changes nothing") {
  City city;
  city.call(0, 1);
  city.ready(0, 1);
  SECTION("a call with an old number") {
    CHECK(city.call(1, 1).empty());
    CHECK(city.at().called == 0);
  }
  SECTION("a green that missed another one") {
    CHECK_FALSE(city.green(1, 1).empty());
    CHECK(city.green(1, 1).empty());
    city.call(1, 2);
    city.ready(1, 2);
    CHECK(city.green(2, 1).empty());
    CHECK(city.green(1, 2).empty());
    CHECK_FALSE(city.green(2, 2).empty());
  }
  SECTION("\"ready\" for an older call") {
    city.call(0, 2);
    CHECK(approaches_of(city.green(2, 1)).empty());
    CHECK_FALSE(city.at().approaches[0].open());
  }
  SECTION("red after a green that was not granted, or is over already") {
    city.red(0, 5);
    city.green(1, 1);
    CHECK(city.at().approaches[0].open());
    city.red(0, 0);
    CHECK(city.at().approaches[0].open());
    city.red(0, 1);
    CHECK_FALSE(city.at().approaches[0].open());
  }
  SECTION("a cut of another green") {
    city.green(1, 1);
    CHECK(city.happens(core::LightsCut{0, 2}).empty());
    CHECK(city.happens(core::LightsCut{0, 1}).size() == 1);
    CHECK(city.happens(core::LightsCut{0, 1}).empty());
  }
}

TEST_CASE("an invalid event changes nothing") {
  City city;
  const std::string before = core::bytes_of(city.lights);
  CHECK(city.happens(core::LightsCall{7, 0, 1}).empty());
  CHECK(city.call(2, 1).empty());
  city.ready(9, 1);
  CHECK(city.green(0, 1).empty());
  std::vector<LampCommand> orders;
  city.lights.apply({.id = {}, .depends_on = {}, .type = "lights.call", .payload = "x", .rejects = {}}, city.plan,
                    orders);
  CHECK(core::bytes_of(city.lights) == before);
}

TEST_CASE("a green waits until the last lamps report red, or until their lease is over by any clock") {
  City city;
  core::LightsController keeper{city.plan, kDriftPpm};
  CHECK(proposed(keeper, city, at_s(1)) == Types{"lights.call"});
  city.call(0, 1);
  city.ready(0, 1);
  city.ready(2, 1);
  proposed(keeper, city, at_s(2));
  city.green(1, 1);
  CHECK(proposed(keeper, city, at_s(10)).empty());
  SECTION("both report red: the next green comes after all_red") {
    city.red(0, 1);
    CHECK(proposed(keeper, city, at_s(17)).empty());
    city.red(2, 1);
    CHECK(proposed(keeper, city, at_s(17)) == Types{"lights.call"});
    city.call(1, 2);
    city.ready(1, 2);
    city.ready(3, 2);
    CHECK(proposed(keeper, city, at_s(17)).empty());
    CHECK(proposed(keeper, city, at_s(18)).empty());  // a second by this clock may be less by another
    CHECK(proposed(keeper, city, at_s(18) + Duration::ms(20)) == Types{"lights.green"});
  }
  SECTION("one does not report: the next green waits for its lease, and longer, because clocks differ") {
    city.red(0, 1);
    const Instant learnt = at_s(10), over = learnt + city.plan.lease();
    CHECK(proposed(keeper, city, over).empty());
    const Instant surely = over + city.plan.lease() * 2 * kDriftPpm / 900'000;
    CHECK(proposed(keeper, city, surely) == Types{"lights.call"});
    city.call(1, 2);
    city.ready(1, 2);
    city.ready(3, 2);
    CHECK(proposed(keeper, city, surely).empty());
    CHECK(proposed(keeper, city, surely + Duration::ms(1'100)) == Types{"lights.green"});
  }
}

TEST_CASE("a lamp that does not answer a call delays the green only a little") {
  City city;
  core::LightsController keeper{city.plan, kDriftPpm};
  city.call(0, 1);
  CHECK(proposed(keeper, city, at_s(5)).empty());
  SECTION("one is ready") {
    city.ready(0, 1);
    CHECK(proposed(keeper, city, at_s(6)).empty());
    CHECK(proposed(keeper, city, at_s(7)) == Types{"lights.green"});
  }
  SECTION("none is ready: their phase is called once more, since the answers may be lost, and then another") {
    CHECK(called_phase(keeper, city, at_s(7)) == 0);
    city.call(0, 2);
    CHECK(proposed(keeper, city, at_s(8)).empty());
    CHECK(called_phase(keeper, city, at_s(10)) == 1);
  }
  SECTION("none is ready, and an ambulance needs another phase: that is called") {
    city.happens(core::LightsCorridor{"car1", core::DispatchStep::dispatched, {{0, 1}}});
    CHECK(called_phase(keeper, city, at_s(7)) == 1);
  }
}

TEST_CASE("a phase that comes next again after its green has a second call, too, when its lamps do not answer") {
  City city;
  core::LightsController keeper{city.plan, kDriftPpm};
  city.call(0, 1);
  city.ready(0, 1);
  city.ready(2, 1);
  CHECK(proposed(keeper, city, at_s(5)) == Types{"lights.green"});
  city.green(1, 1);
  CHECK(proposed(keeper, city, at_s(6)).empty());
  city.red(0, 1);
  city.red(2, 1);
  city.call(0, 2);
  CHECK(proposed(keeper, city, at_s(16)).empty());
  CHECK(called_phase(keeper, city, at_s(19)) == 0);
}

TEST_CASE("every phase comes at least once in phases() + 2 calls, whatever is asked for") {
  const std::uint64_t seed = GENERATE(range<std::uint64_t>(1, 80));
  CAPTURE(seed);
  core::Rng rng{seed};
  City city{2 + static_cast<std::uint32_t>(rng.below(6))};
  if (rng.below(2) == 0) city.plan.order = core::PhaseOrder::demand;
  const auto approach = [&] { return static_cast<std::uint32_t>(rng.below(city.plan.approaches)); };
  std::vector<std::uint64_t> last(city.plan.phases(), 0);
  for (std::uint64_t call = 1; call <= 400; ++call) {
    while (rng.below(3) != 0) {
      const std::string crash = "car" + std::to_string(rng.below(5));
      const bool there = rng.below(2) == 0;
      city.happens(core::LightsCorridor{crash,
                                        there ? core::DispatchStep::dispatched : core::DispatchStep::transporting,
                                        {{0, approach()}, {0, approach()}}});
      city.happens(core::LightsDemand{{0, 0}, 50});
      city.happens(core::LightsDemand{{0, approach()}, static_cast<std::uint32_t>(rng.below(20))});
      if (rng.below(4) == 0) city.lights.end_corridor(crash);
    }
    const std::uint32_t phase = city.lights.next_phase(0, city.plan);
    city.call(phase, call);
    last[phase] = call;
    REQUIRE(call - *std::min_element(last.begin(), last.end()) < city.plan.phases() + 2);
  }
}

TEST_CASE("an ambulance gets the next green; a green that it can use already is not cut") {
  City city;
  core::LightsController keeper{city.plan, kDriftPpm};
  city.call(0, 1);
  city.ready(0, 1);
  city.green(1, 1);
  CHECK(proposed(keeper, city, at_s(3)).empty());
  SECTION("its approach is red: the green of the others is cut") {
    city.happens(core::LightsCorridor{"car1", core::DispatchStep::dispatched, {{0, 1}}});
    CHECK(proposed(keeper, city, at_s(3)) == Types{"lights.cut"});
    city.happens(core::LightsCut{0, 1});
    CHECK(proposed(keeper, city, at_s(4)).empty());
    CHECK(city.lights.next_phase(0, city.plan) == 1);
  }
  SECTION("its approach is green") {
    city.happens(core::LightsCorridor{"car1", core::DispatchStep::dispatched, {{0, 2}}});
    CHECK(proposed(keeper, city, at_s(3)).empty());
  }
}
