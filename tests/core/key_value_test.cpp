#include <array>
#include <catch2/catch.hpp>

#include "core/app/applications.hpp"
#include "core/apps/city/plan.hpp"
#include "core/apps/key_value/key_value.hpp"
#include "core/base/rng.hpp"

namespace {

struct StoreBench {
  core::KeyValueStore store;
  std::uint64_t events = 0;

  // What the store adds to the trace: one result, or nothing ("").
  std::string apply(const std::string& type, const std::string& payload) {
    core::AppOutput out;
    store.apply({core::EventId::of(0, ++events), {}, type, payload, {}}, out);
    return out.facts.empty() ? "" : out.facts.front().details.detail;
  }
  std::string operator()(const std::string& operation) {
    const auto event = core::key_value_event(operation);
    REQUIRE(event);
    return apply(event->type, event->payload);
  }
};

}  // namespace

TEST_CASE("a key has the value that was set last; compare-and-set sets it only if it has the expected one") {
  StoreBench kv;
  CHECK(kv("get x") == "x = none");
  CHECK(kv("put x 1") == "x = 1");
  CHECK(kv("cas x 1 2") == "x = 2");
  CHECK(kv("cas x 1 3") == "x = 2, not 1");
  CHECK(kv("cas y none 5") == "y = 5");
  CHECK(kv("get x") == "x = 2");
  CHECK(kv.store.value_of("y") == "5");
}

TEST_CASE("an event that is not a valid operation changes nothing") {
  StoreBench kv;
  kv("put x 1");
  const std::string before = kv.store.save();
  for (const char* payload : {"", " ", "x", "x 2 3"}) CHECK(kv.apply("kv.put", payload).empty());
  CHECK(kv.apply("kv.get", "x 1").empty());
  CHECK(kv.apply("kv.cas", "x 1").empty());
  CHECK(kv.apply("message", "x 2").empty());
  CHECK(kv.apply("kv.delete", "x 1").empty());
  CHECK(kv.store.save() == before);
  for (const char* operation : {"", "put", "put x", "get", "get x 1", "cas x 1", "delete x 1", "list x"})
    CHECK_FALSE(core::key_value_event(operation));
}

TEST_CASE("a store that was restored saves equal bytes and gives equal results") {
  core::Rng rng{7};
  StoreBench kv;
  const auto word = [&](const char* kind) { return kind + std::to_string(rng.below(4)); };
  const auto operation = [&] {
    const std::array all{"put " + word("k") + " " + word("v"), "get " + word("k"),
                         "cas " + word("k") + " " + word("v") + " " + word("v")};
    return all.at(rng.below(all.size()));
  };
  for (int i = 0; i < 100; ++i) kv(operation());
  StoreBench again;
  REQUIRE(again.store.restore(kv.store.save()));
  for (int i = 0; i < 100; ++i) {
    const std::string next = operation();
    CHECK(again(next) == kv(next));
    CHECK(again.store.save() == kv.store.save());
  }
  CHECK_FALSE(again.store.restore(kv.store.save() + "x"));
  CHECK(again.store.save() == kv.store.save());
}

TEST_CASE("a group can have several applications; each gets its own state back") {
  core::Config config;
  config.members.push_back({"n1", {0, 1}});
  config.apps.of<core::KeyValuePlan>().on = config.apps.of<core::CityPlan>().dispatch.on = true;
  core::Applications apps = core::applications_of(config, 0);
  core::AppOutput out;
  apps.apply({core::EventId::of(0, 1), {}, "kv.put", "x 1", {}}, out);
  CHECK(out.facts.size() == 1);
  core::Applications again = core::applications_of(config, 0);
  REQUIRE(again.restore(apps.save()));
  CHECK(again.digest() == apps.digest());
  CHECK(static_cast<const core::KeyValueStore*>(again.find("kv"))->value_of("x") == "1");
  CHECK_FALSE(again.restore(apps.save() + "x"));
  CHECK(again.digest() == apps.digest());
}
