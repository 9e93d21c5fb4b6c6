// The lamps of a node as its page shows them.
#include <catch2/catch.hpp>

#include "net/city/lamps.hpp"
#include "net/wire/json_value.hpp"
#include "tests/net/messages.hpp"

namespace {

using core::Colour;
using core::Duration;
using net::Json;

struct Line final : net::ClientConnection {
  [[nodiscard]] bool trusted() const override { return false; }
  std::vector<Json> heard;
  void send(std::string line) override { heard.push_back(Json::parse(line)); }
  void close_when_sent() override {}
};

// A group of one, which has all lamps.
struct Keeper {
  core::Config config = tests::group_of(1);
  net::Lamps lamps;
  std::shared_ptr<Line> line = std::make_shared<Line>();
  core::Instant now = core::Instant{} + Duration::s(100);

  Keeper() {
    config.apps.of<core::CityPlan>().lights.intersections = 1;
    lamps.set_plan(config.apps.of<core::CityPlan>().lights);
  }
  void says(Colour colour, std::uint64_t over = 0) {
    const core::LampReport report{{0, 0}, 7, now, colour, over};
    REQUIRE(lamps.on_line(
        now, net::to_json(report, config.apps.of<core::CityPlan>().lights).dump(), line, config, 0, [](const auto&) {},
        [](core::Member) { return Json(); }));
  }
  void order(core::LampCommand::Action what) {
    lamps.send({core::bytes_of(core::LampCommand{.lamp = {0, 0},
                                                 .action = what,
                                                 .number = 1,
                                                 .boot = 7,
                                                 .until = now + Duration::s(20),
                                                 .green = Duration::s(5),
                                                 .yellow = Duration::s(2),
                                                 .min_green = Duration::s(2)})});
  }
  [[nodiscard]] Colour after(Duration span) const {
    const auto shown = lamps.shown(now + span);
    REQUIRE(shown.size() == 1);
    return shown[0].colour;
  }
};

TEST_CASE("shown lamps: green as reported, yellow after the duration of its green, red as reported", "[lamps]") {
  Keeper keeper;
  CHECK(keeper.lamps.shown(keeper.now).empty());
  keeper.says(Colour::red);
  CHECK(keeper.after(Duration::s(60)) == Colour::red);
  keeper.order(core::LampCommand::Action::green);
  keeper.says(Colour::green);
  CHECK(keeper.after(Duration::ms(4'999)) == Colour::green);
  CHECK(keeper.after(Duration::s(5)) == Colour::yellow);
  keeper.now = keeper.now + Duration::s(3);
  keeper.says(Colour::green);  // repeated: it has been green since then
  CHECK(keeper.after(Duration::s(2)) == Colour::yellow);
  keeper.says(Colour::red, 1);
  CHECK(keeper.after(Duration::s(60)) == Colour::red);
}

TEST_CASE("shown lamps: a shortened green is yellow after the minimum duration", "[lamps]") {
  Keeper keeper;
  keeper.says(Colour::red);
  keeper.order(core::LampCommand::Action::green);
  keeper.says(Colour::green);
  keeper.order(core::LampCommand::Action::cut);
  CHECK(keeper.after(Duration::ms(1'999)) == Colour::green);
  CHECK(keeper.after(Duration::s(2)) == Colour::yellow);
}

TEST_CASE("shown lamps: one that was green when it connected stays green, and a disconnected one is shown as such",
          "[lamps]") {
  Keeper keeper;
  keeper.says(Colour::green);
  CHECK(keeper.after(Duration::s(60)) == Colour::green);
  CHECK(keeper.lamps.shown(keeper.now)[0].connected);
  keeper.line.reset();
  CHECK_FALSE(keeper.lamps.shown(keeper.now)[0].connected);
}

}  // namespace
