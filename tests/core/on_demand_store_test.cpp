// The key-value store of live groups.
#include "core/apps/key_value/on_demand_store.hpp"
#include <catch2/catch.hpp>
#include "core/app/applications.hpp"
#include "core/apps/city/plan.hpp"

namespace {

std::string store_reply(core::Applications& apps, std::string_view type, const std::string& payload) {
  core::AppOutput out;
  apps.apply({{}, {}, std::string{type}, payload, {}}, out);
  if (out.facts.empty()) return "";
  const core::Details& reply = out.facts.front().details;
  return reply.detail + (reply.rest == nullptr ? "" : *reply.rest);
}

}  // namespace

TEST_CASE("until the store is opened, snapshots are those of a node without it") {
  core::Config config;
  config.members.resize(1);
  config.apps.of<core::CityPlan>().dispatch.on = GENERATE(true, false);
  const std::string old = core::applications_of(config, 0).save();
  config.apps.of<core::KeyValuePlan>().on_demand = true;
  core::Applications apps = core::applications_of(config, 0), other = apps;
  CHECK(store_reply(apps, "kv.put", "x 1") == "closed");
  CHECK(apps.save() == old);
  store_reply(apps, core::kStoreOpened, "");
  CHECK(store_reply(apps, "kv.get", "x") == "missing");
  CHECK(store_reply(apps, "kv.put", "x 2") == "ok");
  store_reply(apps, core::kStoreOpened, "");
  REQUIRE(other.restore(apps.save()));
  CHECK_FALSE(other.restore("nonsense"));
  CHECK(store_reply(other, "kv.cas", "x 1 3") == "differs 2");
  REQUIRE(other.restore(old));
  CHECK(store_reply(other, "kv.get", "x") == "closed");
}

TEST_CASE("any keys and values come back from the event of their operation") {
  using enum core::KeyValueOperation::Kind;
  using Operation = core::KeyValueOperation;
  const std::vector<std::string> texts{"x", "", " ", "a b", "none", std::string("\0\1\1x", 4)};
  for (const std::string& a : texts)
    for (const std::string& b : texts)
      for (const Operation& one : {Operation{get, a}, {put, a, b}, {cas, a, a, b}, {cas, a, b, std::nullopt, true}}) {
        const core::Submission event = core::key_value_event(one);
        CHECK(core::key_value_operation(event.type, event.payload) == one);
      }
  CHECK(core::key_value_event(Operation{cas, "x", "2", "1"}).payload == "x 1 2");
}

TEST_CASE("keys are deleted only after the second opening, which snapshots keep") {
  core::Config config;
  config.members.resize(1);
  config.apps.of<core::KeyValuePlan>().on_demand = true;
  core::Applications apps = core::applications_of(config, 0), other = apps;
  store_reply(apps, core::kStoreOpened, "");
  store_reply(apps, "kv.put", "x 1");
  CHECK(store_reply(apps, "kv.delete", "x") == "closed");
  CHECK(apps.save() == "bellwether-kv 1\n\1\1x\0011");
  store_reply(apps, core::kStoreOpened, "2");
  store_reply(apps, core::kStoreOpened, "");
  REQUIRE(other.restore(apps.save()));
  CHECK(store_reply(other, "kv.delete", "x") == "ok");
  CHECK(store_reply(other, "kv.delete", "x") == "missing");
}
