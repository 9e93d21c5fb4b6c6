// Groups with `transport: tcp`. tests/packets compares them with real ones.
#include <algorithm>
#include <catch2/catch.hpp>
#include <cstdlib>
#include <map>
#include <set>

#include "sim/scenario/write/scenario_yaml.hpp"
#include "sim/search/random/swarm.hpp"
#include "tests/sim/decode_support.hpp"
#include "tests/sim/world_support.hpp"

using core::Duration;
using core::Kind;
using world_test::ms;

namespace {

sim::Scenario three_nodes(const std::string& links, const std::string& rest) {
  return decode_support::good("version: 1\nnodes: 3\nduration: 40s\nnetwork: {transport: tcp, " + links + "}\n" + rest);
}

// The detector is so patient that only a broken connection makes a node suspect another.
world_test::RecordLog with_fault(const std::string& fault) {
  const std::string patient = "timing: {detector: fixed, fixed_timeout: 60s}\n";
  return world_test::run(three_nodes("latency: 2ms, loss: 0%", patient + "faults: [{at: 10s, " + fault + "}]")).log;
}

// From `send` to `recv` of the messages on connections. They must arrive once, and in order.
Duration longest_travel(const world_test::RecordLog& log) {
  std::map<std::uint64_t, core::Instant> sent;
  std::map<core::Link, std::uint64_t> newest;
  const std::set datagrams{core::MessageType::heartbeat, core::MessageType::probe, core::MessageType::probe_ack};
  Duration longest;
  for (const auto& note : log.notes) {
    const core::Record& record = note.record;
    if (!core::is_about_message(record.kind) || datagrams.contains(record.type)) continue;
    if (record.kind == Kind::drop) FAIL("a connection has lost a message");
    if (record.kind == Kind::send) {
      sent[record.number] = record.at;
      continue;
    }
    if (std::exchange(newest[{record.peer, record.node}], record.number) >= record.number) FAIL("out of order");
    longest = std::max(longest, record.at - sent.at(record.number));
  }
  return longest;
}

// In percent.
std::size_t slow_events(const world_test::RecordLog& log) {
  std::map<core::EventId, core::Instant> submitted;
  for (const auto& note : log.of(Kind::submit)) submitted[note.record.id] = note.record.at;
  std::size_t slow = submitted.size();
  for (const auto& note : log.of(Kind::ack))
    if (note.record.at - submitted.at(note.record.id) <= Duration::s(1)) --slow;
  return slow * 100 / submitted.size();
}

}  // namespace

TEST_CASE("on a connection, loss is delay; heartbeats are lost") {
  const auto run = world_test::run(three_nodes("latency: 2ms, loss: 3%", "workload: [{submit: 2/s, size: 5000}]"));
  CHECK(longest_travel(run.log) > Duration::ms(50));
  CHECK(!run.log.of(Kind::drop).empty());
  CHECK(run.outcome.judgement.passed);
}

TEST_CASE("reordered and duplicated packets cause no timeout") {
  const auto run = world_test::run(
      three_nodes("latency: 1ms..10ms, loss: 0%, reorder: 50%, duplicate: 20%", "workload: [{submit: 20/s}]"));
  CHECK(longest_travel(run.log) < Duration::ms(50));
}

TEST_CASE("a short partition delays messages beyond its end") {
  const auto run = world_test::run(three_nodes(
      "latency: 2ms, loss: 0%", "workload: [{submit: 20/s, from: n1}]\nfaults: [{at: 10s, isolate: n1, for: 1s}]"));
  CHECK(longest_travel(run.log).ns == Approx(Duration::ms(204).ns * 7).epsilon(0.05));
}

TEST_CASE("faults break connections as they do live, and members connect again") {
  const auto [fault, earliest, latest, back] = GENERATE(table<std::string, int, int, int>({
      {"crash: n2, for: 10s", 10'002, 10'002, 20'000},
      {"power_off: n2, for: 10s", 14'000, 15'000, 20'000},
      {"power_off: n2, for: 1s", 11'000, 12'010, 11'000},
      {"isolate: n2, for: 10s", 14'000, 15'000, 20'000},
      {"cut: {from: n1, to: n2}, for: 10s", 14'000, 15'000, 20'000},
      {"link: {from: n2, to: n1, loss: 100%}, for: 10s", 14'000, 15'000, 20'000},
  }));
  CAPTURE(fault);
  const world_test::RecordLog log = with_fault(fault);
  const auto suspicions = log.of(Kind::suspect, 0);
  REQUIRE(suspicions.size() == 1);
  CHECK(ms(suspicions[0].record.at) >= earliest);
  CHECK(ms(suspicions[0].record.at) <= latest);
  const auto trusts = log.of(Kind::trust, 0);
  REQUIRE(!trusts.empty());
  CHECK(ms(trusts.back().record.at) >= back);
  CHECK(ms(trusts.back().record.at) <= back + 2'000);
}

TEST_CASE("a pause and a short partition break no connection") {
  CHECK(with_fault("pause: n2, for: 20s").of(Kind::suspect).empty());
  CHECK(with_fault("isolate: n2, for: 2s").of(Kind::suspect).empty());
}

TEST_CASE("each message of a broken connection arrives or has a drop record") {
  const std::string fault = GENERATE("crash", "power_off", "isolate");
  const auto run = world_test::run(three_nodes(
      "latency: 30ms, loss: 5%", "workload: [{submit: 50/s, stop: 12s}]\nfaults: [{at: 10s, " + fault + ": n3}]"));
  std::map<std::uint64_t, int> ends;
  for (const Kind kind : {Kind::recv, Kind::drop})
    for (const auto& note : run.log.of(kind)) ++ends[note.record.number];
  CHECK(std::ranges::all_of(run.log.of(Kind::send), [&](const auto& note) {
    return ms(note.record.at) > 20'000 || ends[note.record.number] == 1;
  }));
}

TEST_CASE("a lossy link holds events up for much longer over TCP") {
  sim::Scenario scenario = decode_support::good(
      "version: 1\nnodes: 2\nduration: 200s\nnetwork: {latency: 100us, loss: 20%}\nworkload: [{submit: 10/s, from: "
      "n1}]");
  const std::size_t by_messages = slow_events(world_test::run(scenario).log);
  scenario.transport = sim::TransportModel::tcp;
  CHECK(slow_events(world_test::run(scenario).log) > by_messages + 15);
}

TEST_CASE("drawn scenarios are safe over TCP, and repeat from their files", "[survey]") {
  const char* const more = std::getenv("TCP_SEEDS");
  const std::set<std::string> timed{"progress", "stability", "liveness", "bully"};
  for (std::uint64_t seed = 1; seed <= (more != nullptr ? std::stoull(more) : 60); ++seed) {
    CAPTURE(seed);
    sim::Scenario scenario = sim::swarm(seed);
    scenario.transport = sim::TransportModel::tcp;
    scenario.messages.clear();  // they cannot be combined
    const sim::Outcome outcome = sim::replay(scenario, seed);
    for (const sim::Violation& violation : outcome.judgement.violations)
      if (!timed.contains(violation.invariant)) FAIL(violation.detail);
    CHECK(sim::replay(decode_support::good(tools::scenario_yaml(scenario)), seed).digest == outcome.digest);
  }
}

TEST_CASE("what cannot go with TCP is refused") {
  const auto [rest, advice] = GENERATE(table<std::string, std::string>({
      {"nodes: 3\nmessages: [{from: n1, to: n2, type: ACK, nth: 1, drop: true}]", "use a `link` or `cut` fault"},
      {"nodes: 3\nserver: sleep 100", "tcp is for the built-in nodes"},
      {"nodes: 3\nprogram: cat\nworkload: [{test: echo}]", "tcp is for the built-in nodes"},
      {"nodes: 201", "at most 200 nodes"},
  }));
  const auto problems = decode_support::problems("version: 1\nnetwork: {transport: tcp}\n" + rest);
  REQUIRE(problems.size() == 1);
  CHECK_THAT(problems[0], Catch::Contains(advice));
}

TEST_CASE("a load that TCP cannot carry gets a warning, and no deadline") {
  const std::string transport = GENERATE("messages", "tcp");
  const std::string text =
      "version: 1\nnodes: 3\nduration: 25s\nworkload: [{submit: 10/s, size: 10000}]\n"
      "network: {latency: 100ms, loss: 5%, transport: " +
      transport + "}";
  std::vector<sim::Problem> warnings;
  const auto scenario = std::get<sim::Scenario>(sim::decode(text, "test.yaml", &warnings));
  CHECK(warnings.size() == (transport == "tcp" ? 1 : 0));
  const sim::Judgement judgement = sim::replay(scenario, 1).judgement;
  for (const std::size_t progress_or_liveness : {0U, 1U})
    CHECK((judgement.judged.at(progress_or_liveness).judged() == Duration{}) == (transport == "tcp"));
}
