// Exemptions add time and no more: a stall is noticed whatever harmless things happen beside it.
#include <catch2/catch.hpp>

#include <iostream>

#include "sim/judge/judge.hpp"
#include "sim/scenario/decode.hpp"
#include "tests/sim/hidden_outage.hpp"

namespace {

using core::Duration;
using sim::Exemption;

sim::Scenario loaded_group(const std::string& more) {
  const std::string text =
      "version: 1\nduration: 70s\nnodes: 5\nworkload: [{submit: 2/s, from: [n1, n2], stop: 50s}]\n";
  return std::get<sim::Scenario>(sim::decode(text + more, ""));
}

// The group goes on as usual, but the judge sees the acknowledgements of 20 s to 40 s only at the end of that time.
bool notices_stall(const sim::Scenario& scenario) {
  struct LateAcks : core::RecordSink {
    explicit LateAcks(const sim::Scenario& of) : judge{of} {}
    void on(const core::Record& record) override {
      const Duration at = record.at - core::Instant{};
      if (record.kind == core::Kind::ack && at >= Duration::s(20) && at < Duration::s(40))
        return held.push_back(record);
      if (at >= Duration::s(40))
        for (core::Record ack : std::exchange(held, {})) ack.at = record.at, judge.on(ack, found);
      judge.on(record, found);
    }
    sim::Judge judge;
    std::vector<core::Record> held;
    std::vector<sim::Violation> found;
  } late{scenario};
  REQUIRE(sim::replay(scenario, 1, std::array<core::RecordSink*, 1>{&late}).judgement.passed);
  return std::ranges::count(late.found, "progress", &sim::Violation::invariant) > 0;
}

std::string every_fourth(const std::string& message) {
  std::string text = "messages:\n";
  for (int nth = 4; nth < 100; nth += 4)
    text += "  - {" + message + ", nth: " + std::to_string(nth) + ", drop: true}\n";
  return text;
}

Duration exempt(const sim::JudgedTime& time, Exemption by) {
  return time.exempt[static_cast<std::size_t>(by)];
}

std::size_t runs_in(const hidden_outage::Outcomes& outcomes) {
  std::size_t runs = 0;
  for (const auto& [name, seeds] : outcomes) runs += seeds.size();
  return runs;
}

}  // namespace

TEST_CASE("progress: a stall is noticed beside harmless faults, and before a later one") {
  const std::string beside =
      GENERATE(as<std::string>{}, "faults: [{every: 10s, pause: n3, for: 1ms}]", "faults: [{at: 39s, crash: leader}]",
               "faults: [{at: 39s, crash: [n1, n2], for: 2s}]", "faults: [{at: 39s, isolate: all, for: 5s}]",
               "faults: [{every: 4s, link: {from: n3, to: n4, latency: 20ms}, for: 1s}]",
               "faults: [{every: 2s, link: {from: all, to: all, bandwidth: 100Mbit}, for: 1s}]",
               "faults: [{every: 4s, link: {from: n3, to: n4, loss: 3%}, for: 1s}]",
               "faults: [{every: 2s, pause: n5, for: 1ms}]", "faults: [{every: 2s, pause: all, for: 1ms}]",
               "faults: [{every: 2s, isolate: [n1, n2], for: 10ms}]", "faults: [{every: 3s, crash: n3, for: 1s}]",
               "faults: [{every: 3s, cut: {from: n5, to: n3}, for: 1s}]",
               "faults: [{every: 3s, clock: {node: n5, drift: 1%}, for: 1s}]",
               "faults: [{every: 3s, disk: {node: n3, fault: slow}, for: 1s}]",
               "messages: [{from: n1, to: n2, type: HEARTBEAT, nth: 1, drop: true}]",
               "messages: [{from: n5, to: n1, type: HEARTBEAT, nth: 1, at: 60s}]",
               every_fourth("from: n5, to: n1, type: HEARTBEAT"), every_fourth("from: n1, to: n5, type: SUBMIT"));
  CAPTURE(beside);
  const sim::Scenario scenario = loaded_group(beside);
  CHECK(notices_stall(scenario));
}

TEST_CASE("the verdict says how much time was judged, and which exemptions took the rest") {
  const sim::Scenario scenario = loaded_group("faults: [{at: 20s, isolate: all, for: 10s}, {at: 60s, pause: leader}]");
  const std::vector<sim::JudgedTime> times = sim::replay(scenario, 1).judgement.judged;
  REQUIRE(times.size() == 3);
  for (const sim::JudgedTime& time : times) CHECK(exempt(time, Exemption::no_quorum) == Duration::s(10));
  CHECK(times[0].invariant == "progress");
  CHECK(exempt(times[0], Exemption::election) > Duration::s(3));
  CHECK(times[0].judged() > Duration::s(50));
  CHECK(exempt(times[1], Exemption::settling) == Duration::s(40));
  CHECK(times[1].judged() == Duration::s(20));
}

TEST_CASE("time for which events wait outside the well quorum is not counted as judged") {
  const auto [node, seconds] = GENERATE(table<std::string, double>({{"n1", 20.0 / 5}, {"n3", 0}}));
  const sim::Scenario scenario = loaded_group("faults: [{at: 20s, isolate: " + node + ", for: 20s}]");
  const Duration time = exempt(sim::replay(scenario, 1).judgement.judged.at(0), Exemption::no_quorum);
  CHECK(static_cast<double>(time.ns) / 1e9 == Approx(seconds).margin(0.25));
}

TEST_CASE("progress counts no event that it has not judged") {
  const sim::Scenario scenario = loaded_group("network: {default: {loss: 11%}}\nexpect: {invariants: [progress]}");
  const sim::Outcome outcome = sim::replay(scenario, 1);
  CHECK(outcome.count(core::Kind::ack) == 100);
  CHECK(outcome.judgement.judged.at(0).judged() == Duration{});
  CHECK_FALSE(outcome.judgement.passed);
}

TEST_CASE("a run says so if its load met no fault") {
  const auto [at, notes] = GENERATE(table<std::string, int>({{"30s", 0}, {"55s", 1}}));
  const sim::Scenario scenario = loaded_group("faults: [{at: " + at + ", isolate: n1, for: 5s}]");
  const auto says_so = [](const std::string& note) { return note.starts_with("not tested: no request met a fault"); };
  CHECK(std::ranges::count_if(texts_of(sim::replay(scenario, 1).judgement.notes), says_so) == notes);
}

TEST_CASE("most hidden outages are noticed, and each of the others has an exemption", "[survey]") {
  for (auto& [seconds, outcomes] : hidden_outage::survey(6'000)) {
    std::cout << runs_in(outcomes) << " outages of " << seconds << " s:";
    for (const auto& [name, seeds] : outcomes) std::cout << ' ' << name << ' ' << seeds.size();
    std::cout << '\n';
    CHECK(outcomes["noticed"].size() * 100 >= runs_in(outcomes) * (seconds == 10 ? 82 : 92));
    CHECK(outcomes["unexplained"].empty());
  }
}
