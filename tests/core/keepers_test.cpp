// Which members the lamps are attached to, in groups where some members join later.
#include <catch2/catch.hpp>

#include "core/apps/city/city.hpp"
#include "core/group/settings.hpp"

TEST_CASE("lamps are attached to the first `keepers` members only") {
  core::Config config;
  for (std::uint64_t i = 0; i < 16; ++i) config.members.push_back({"n" + std::to_string(i), {0, i + 1}, 0, i < 3});
  config.apps.of<core::CityPlan>().lights.intersections = 5;
  const auto lamps_of = [&](core::Member member) {
    core::AppOutput out;
    core::CityApplication(config, member).start(out);
    return out.commands.size();
  };
  CHECK(lamps_of(3) > 0);
  const core::Settings at_all = core::settings_of(config);
  config.apps.of<core::CityPlan>().lights.keepers = 3;
  std::size_t lamps = 0;
  for (core::Member member = 0; member < 3; ++member) lamps += lamps_of(member);
  CHECK(lamps == 20);
  CHECK(lamps_of(3) == 0);
  CHECK_FALSE(core::difference(at_all, core::settings_of(config)).empty());
}
