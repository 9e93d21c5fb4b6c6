#include <catch2/catch.hpp>

#include "core/app/applications.hpp"
#include "core/apps/city/plan.hpp"
#include "core/apps/key_value/key_value_plan.hpp"
#include "core/group/settings.hpp"

using core::CityPlan;
using core::KeyValuePlan;

TEST_CASE("the order in which applications register changes neither digest nor snapshots") {
  core::Config one;
  one.members = {{"a", {0, 1}}};
  core::Config other = one;
  one.apps.of<CityPlan>().dispatch.on = true;
  one.apps.of<KeyValuePlan>().on = true;
  other.apps.of<KeyValuePlan>().on = true;
  other.apps.of<CityPlan>().dispatch.on = true;
  CHECK(core::settings_of(one) == core::settings_of(other));
  CHECK(core::applications_of(one, 0).save() == core::applications_of(other, 0).save());
}

TEST_CASE("a plan that is off is as none") {
  core::Config config;
  const core::Settings before = core::settings_of(config);
  CHECK(config.apps.of<CityPlan>().empty());
  CHECK_FALSE(config.apps.of<KeyValuePlan>().on);
  CHECK(core::settings_of(config) == before);
  CHECK(core::applications_of(config, 0).empty());
}

TEST_CASE("settings of applications are values, and references to a plan survive an assignment") {
  core::AppSettings apps;
  const KeyValuePlan& plan = apps.of<KeyValuePlan>();
  core::AppSettings other;
  other.of<KeyValuePlan>().on = true;
  other.of<CityPlan>().dispatch.on = true;
  apps = other;
  other = {};
  CHECK(plan.on);
  CHECK(apps.of<CityPlan>().dispatch.on);
  apps = other;
  CHECK_FALSE(plan.on);
}
