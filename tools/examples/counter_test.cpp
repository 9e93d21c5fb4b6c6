// The counter in the simulator, as a Catch2 test.
#if __has_include(<catch2/catch_test_macros.hpp>)
#include <catch2/catch_test_macros.hpp>
#else  // Catch2 version 2
#define CATCH_CONFIG_MAIN
#include <catch2/catch.hpp>
#endif

#include <bellwether/simulate.hpp>
#include <map>

#include "counter.hpp"

namespace {

bellwether::Event random_addition(std::uint64_t random) {
  return {"add", std::to_string(random % 100)};
}

bellwether::EventWithCauses increment(const bellwether::EventSourceContext& /*context*/) {
  return {"add", "1"};
}

std::string origins_keep_their_order(const bellwether::RunHistory& history) {
  std::map<std::string, std::uint64_t> last;
  for (const bellwether::RecordedEvent& event : history.events) {
    if (!event.delivered()) continue;
    if (event.seq() < last[event.origin]) return event.id + " overtakes an earlier event of its origin";
    last[event.origin] = event.seq();
  }
  return "";
}

}  // namespace

TEST_CASE("the counter survives the crash of its leader") {
  const char* const scenario = R"(
version: 1
duration: 40s
nodes: 3
group: {snapshot_every: 50}
workload: [{submit: 10/s}]
faults: [{at: 10s, crash: leader, for: 10s}]
expect: {delivered: all}
)";
  REQUIRE(bellwether::simulate(scenario, 1, bellwether::make<Counter>, random_addition));
}

TEST_CASE("the counter survives random faults") {
  REQUIRE(bellwether::simulate({.runs = 50}, bellwether::make<Counter>, random_addition));
}

TEST_CASE("each origin's events keep their order") {
  REQUIRE(bellwether::simulate({.runs = 20}, bellwether::make<Counter>, {increment, origins_keep_their_order}));
}
