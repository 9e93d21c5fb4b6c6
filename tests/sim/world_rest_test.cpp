// A run that may end when the group is at rest: it goes on as long as the group owes something.
#include <catch2/catch.hpp>

#include "sim/run/world/replay.hpp"
#include "sim/scenario/decode.hpp"

namespace {

using core::Duration;

sim::Scenario minute_of(const std::string& text) {
  return std::get<sim::Scenario>(sim::decode("version: 1\nduration: 60s\nnodes: 3\n" + text, ""));
}

sim::Outcome until_rest(const sim::Scenario& scenario) {
  return sim::replay(scenario, 1, {}, nullptr, {.ends_at_rest_from = Duration::s(10)});
}

std::int64_t end_in_ms(const std::string& text) {
  return until_rest(minute_of(text)).end.ns / 1'000'000;
}

}  // namespace

TEST_CASE("a run that ends at rest is the run of that duration") {
  sim::Scenario scenario = minute_of("faults: [{at: 9s, pause: leader, for: 6s}]\n");
  const sim::Outcome early = until_rest(scenario);
  scenario.duration = early.end - core::Instant{};
  CHECK(scenario.duration < Duration::s(20));
  CHECK(early.digest == sim::replay(scenario, 1).digest);
}

TEST_CASE("a group is not at rest while it lacks its leader, a delivery or the end of a dispatch") {
  CHECK(end_in_ms("") == 10'000);
  CHECK(end_in_ms("faults: [{at: 9.9s, pause: leader}]\n") > 11'000);
  CHECK(end_in_ms("faults: [{at: 3s, crash: n3, for: 6.9s}]\n") > 10'000);  // the highest has to take over again
  const std::string far = "network: {default: {latency: 200ms}}\n";
  CHECK(end_in_ms(far) == 10'000);
  CHECK(end_in_ms(far + "workload: [{submit: 10/s, start: 9s, stop: 14s}]\n") > 14'000);
  const std::int64_t drive = end_in_ms("workload: [{dispatch: {crash_every: 4s, start: 2s, stop: 7s, leg: 5s}}]\n");
  CHECK((drive > 15'000 && drive < 60'000));
}

TEST_CASE("a group is not at rest while a learner waits for its vote") {
  const std::string joins = "workload: [{at: 7s, join: n1}]\n";
  CHECK(end_in_ms(joins) == 10'000);
  std::string lost = "messages:\n";
  for (int nth = 1; nth <= 15; ++nth)
    lost += "  - {from: n1, to: n3, type: JOIN, nth: " + std::to_string(nth) + ", drop: true}\n";
  const std::int64_t end = end_in_ms(joins + lost);
  CHECK((end > 10'000 && end < 60'000));
}

TEST_CASE("a run may end at once if nothing can be demanded of the group") {
  CHECK(end_in_ms("workload: [{submit: 10/s}]\nfaults: [{at: 9s, crash: majority}]\n") == 10'000);
}
