// A fault ends when the file says so, and the verdict knows what it has struck and what was lost.
#include <catch2/catch.hpp>

#include "sim/run/world/replay.hpp"
#include "sim/scenario/decode.hpp"
#include "tests/sim/world_support.hpp"

namespace {

using core::Kind;

sim::Scenario scenario_of(const std::string& keys) {
  return std::get<sim::Scenario>(sim::decode("version: 1\n" + keys, ""));
}

sim::Judgement verdict_of(const std::string& keys, std::uint64_t seed = 1) {
  return sim::replay(scenario_of(keys), seed).judgement;
}

}  // namespace

TEST_CASE("a request meets a fault only while that is in force") {
  const auto [faults, is_met] = GENERATE(table<std::string, bool>({
      {"{at: 5s, crash: n1}, {at: 10s, heal: all}", true},
      {"{at: 5s, isolate: n1}, {at: 10s, calm: all}", false},
      {"{at: 5s, isolate: n1}, {at: 10s, calm: [n1, n2]}", true},
      {"{at: 5s, isolate: n1, for: 6s}, {at: 10s, calm: [n2, n3]}", true},
      {"{at: 5s, crash: n1}, {at: 10s, restart: n1}", false},
      {"{at: 5s, crash: [n1, n2]}, {at: 10s, restart: n1}", true},
      {"{at: 5s, pause: n1}, {at: 10s, crash: n1, for: 1s}", false},
  }));
  const sim::Judgement verdict =
      verdict_of("nodes: 3\nworkload: [{submit: 5/s, start: 20s, stop: 40s}]\nfaults: [" + faults + "]");
  const auto says_none_met = [](const sim::Note& note) { return note.text.starts_with("not tested: no request met"); };
  CHECK(std::ranges::none_of(verdict.notes, says_none_met) == is_met);
}

TEST_CASE("the queue of a thin link drains at the restored rate, and in order") {
  const std::string link = GENERATE("{bandwidth: 8kbit}", "{bandwidth: 2kbit, type: HEARTBEAT}");
  const std::string end = GENERATE(", for: 20s}", "}, {at: 30s, heal: all}", "}, {at: 30s, calm: all}",
                                   ", for: 20s}, {at: 15s, link: {bandwidth: 4kbit}, for: 10s}");
  const world_test::Run run = world_test::run(scenario_of(
      "nodes: 3\nworkload: [{submit: 10/s}]\nexpect: {delivered: all}\nfaults: [{at: 10s, link: " + link + end + "]"));
  CHECK(run.outcome.judgement.passed);
  std::map<std::uint64_t, std::int64_t> sent_ms;
  std::map<std::tuple<core::Member, core::Member, core::MessageType>, std::uint64_t> newest;
  std::int64_t longest_ms = 0, last_late_ms = 0;
  for (const world_test::Note& note : run.log.notes) {
    const core::Record& record = note.record;
    if (record.kind == Kind::send) sent_ms[record.number] = world_test::ms(record.at);
    if (record.kind != Kind::recv || sent_ms.at(record.number) >= 30'000) continue;
    REQUIRE(std::exchange(newest[{record.peer, record.node, record.type}], record.number) < record.number);
    longest_ms = std::max(longest_ms, world_test::ms(record.at) - sent_ms.at(record.number));
    last_late_ms = world_test::ms(record.at);
  }
  CHECK(longest_ms > 300);
  CHECK(last_late_ms < 30'100);
}

TEST_CASE("over TCP, too, a thin link is no worse than none") {
  const std::uint64_t seed = GENERATE(1U, 2U, 3U);
  CHECK(verdict_of("nodes: 3\nduration: 60s\nnetwork: {transport: tcp}\nworkload: [{submit: 20/s}]\n"
                   "expect: {delivered: all}\nfaults: [{at: 10s, link: {bandwidth: 1kbit}, for: 20s}]",
                   seed)
            .passed);
}

TEST_CASE("a link fault whose type strikes no message has missed its target") {
  const auto [link, strikes] = GENERATE(table<std::string, bool>({
      {"type: HEARTBEAT", true},
      {"type: ELECTION", false},
      {"type: ORDER, from: n3", true},
      {"type: ORDER, from: n1, to: n2", false},
  }));
  const std::string file = "nodes: 3\nduration: 20s\nworkload: [{submit: 5/s}]\nfaults: [{at: 10s, link: {" + link +
                           ", latency: 20ms}, for: 2s}]\n";
  CHECK(verdict_of(file).passed == strikes);
  CHECK(verdict_of(file + "expect: {tolerated: [missed-fault]}").passed);
}

TEST_CASE("acknowledged events that the group no longer has are counted") {
  const std::string load =
      GENERATE("workload: [{submit: 10/s}]\n", "workload: [{submit: 10/s, from: n2, clients: 0}]\n");
  const std::string stale_replica = "nodes: 2\ngroup: {quorum: none}\n" + load +
                                    "faults: [{at: 10s, crash: n1}, {at: 30s, crash: n2}, {at: 40s, restart: n1}]";
  const std::uint64_t lost = verdict_of(stale_replica).events.lost;
  CHECK(lost >= 198);
  CHECK(lost <= 202);
  const sim::Judgement wiped =
      verdict_of("nodes: 3\ngroup: {storage: volatile}\n" + load + "faults: [{at: 20s, crash: all, for: 1s}]");
  CHECK(wiped.events.acknowledged > 100);
  CHECK(wiped.events.lost == wiped.events.acknowledged);
  CHECK(std::ranges::find(wiped.rules, "durability", &sim::RuleAccount::name)->status() ==
        sim::RuleAccount::Status::untested);
}

TEST_CASE("a node that is behind or down has lost nothing") {
  const std::string faults = GENERATE("{at: 20s, crash: all}", "{at: 10s, isolate: n1}, {at: 30s, crash: [n2, n3]}",
                                      "{at: 20s, crash: all}, {at: 25s, restart: n1}", "{at: 20s, isolate: leader}",
                                      "{at: 20s, power_off: all, for: 2s}");
  CHECK(verdict_of("nodes: 3\nworkload: [{submit: 10/s}]\nfaults: [" + faults + "]").events.lost == 0);
}

TEST_CASE("a violated invariant is no expectation that held") {
  const sim::Judgement verdict = verdict_of(
      "nodes: 4\ngroup: {quorum: none}\nworkload: [{submit: 10/s}]\nfaults: [{at: 10s, partition: halves, for: 20s}]\n"
      "expect: {invariants: [prefix_agreement, monotone]}");
  CHECK(std::ranges::count(verdict.expectations, "monotone", &sim::Expectation::name) == 1);
  CHECK(std::ranges::count(verdict.expectations, "prefix_agreement", &sim::Expectation::name) == 0);
  CHECK(std::ranges::find(verdict.rules, "prefix_agreement", &sim::RuleAccount::name)->failed);
}
