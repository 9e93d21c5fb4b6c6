// The clients of `submit` loads, and the rule that each of their requests is ordered once.
#include <algorithm>
#include <catch2/catch.hpp>
#include <map>

#include "sim/judge/facts/load_requests.hpp"
#include "sim/judge/judge.hpp"
#include "sim/scenario/json/scenario_json.hpp"
#include "sim/search/random/swarm.hpp"
#include "tests/sim/decode_support.hpp"
#include "tests/sim/world_support.hpp"

namespace {

using namespace world_test;
using decode_support::good;

sim::Scenario with_fault(const std::string& fault, const std::string& load = "") {
  return good(
      "version: 1\nduration: 60s\nnodes: 3\nnetwork: {latency: 100us, loss: 0%}\n"
      "workload: [{submit: 30/s, start: 3s, stop: 19s" +
      load + "}]\nfaults: [" + fault + "]\n");
}

std::int64_t longest_wait_ms(const Run& run) {
  std::map<core::EventId, core::Instant> asked;
  std::int64_t longest = 0;
  for (const Note& note : run.log.of(Kind::request)) asked[note.record.id] = note.record.at;
  for (const Note& note : run.log.of(Kind::answer))
    longest = std::max(longest, ms(note.record.at) - ms(asked.at(note.record.id)));
  return longest;
}

}  // namespace

TEST_CASE("clients move on, and each of their requests is acknowledged once") {
  const auto [fault, least_ms, most_ms] = GENERATE(table<std::string, std::int64_t, std::int64_t>({
      {"crash: n3", 0, 100},
      {"terminate: n3", 0, 100},
      {"pause: n1", 750, 1'100},
      {"pause: n3", 1'900, 2'700},
      {"isolate: n3", 1'900, 3'000},
      {"power_off: n1", 750, 1'100},
  }));
  CAPTURE(fault);
  const Run played = run(with_fault("{at: 6s, for: 8s, " + fault + "}"));
  const sim::Judgement& judgement = played.outcome.judgement;
  CHECK(judgement.passed);
  CHECK(judgement.events.submitted == 481);
  CHECK(judgement.events.acknowledged == 481);
  CHECK(judgement.events.rejected == 0);
  CHECK(longest_wait_ms(played) >= least_ms);
  CHECK(longest_wait_ms(played) <= most_ms);
}

TEST_CASE("expectations count requests, and not the late copies that a paused node submits") {
  sim::Scenario scenario = with_fault("{at: 6s, pause: n1, for: 8s}");
  scenario.expect.at_most = {{Kind::reject, 0}, {Kind::submit, 481}};
  const Run played = run(scenario);
  CHECK(played.outcome.count(Kind::reject) >= 7);
  CHECK(played.outcome.judgement.passed);
}

TEST_CASE("a request on a broken connection does not reach the next process of its node") {
  sim::Scenario scenario =
      with_fault("{at: 10s, pause: n1}, {at: 12s, crash: n1}, {at: 12s, restart: n1}", ", from: n1");
  scenario.workload[0].interval = Duration::ms(100);
  const sim::Judgement judgement = run(scenario).outcome.judgement;
  CHECK(judgement.passed);
  CHECK(judgement.events.acknowledged == judgement.events.submitted);
}

TEST_CASE("`acked_within` limits what a client waits, whatever the fault") {
  sim::Scenario scenario = with_fault("{at: 6s, isolate: n1, for: 20s}");
  const Duration waited = Duration::ms(longest_wait_ms(run(scenario)));
  scenario.expect.acked_within = waited - Duration::ms(2);
  CHECK_FALSE(run(scenario).outcome.judgement.passed);
  scenario.expect.acked_within = waited + Duration::ms(2);
  CHECK(run(scenario).outcome.judgement.passed);
}

TEST_CASE("a partition and a fault that names a region close the ways of clients") {
  const auto [fault, closes] = GENERATE(table<std::string, bool>({
      {"partition: n1 | n2 n3", true},
      {"isolate: east", true},
      {"cut: {from: west, to: n1}", true},
      {"link: {from: east, to: all, both: true, loss: 100%}", true},
      {"isolate: n1", false},
      {"cut: {from: [n2, n3], to: n1}", false},
  }));
  CAPTURE(fault);
  const sim::Scenario written = good(
      "version: 1\nduration: 60s\nnodes: 3\nnetwork: {regions: {east: n1, west: [n2, n3]}}\n"
      "workload: [{submit: 5/s, from: east}]\nfaults: [{at: 6s, for: 20s, " +
      fault + "}]\n");
  const auto read_again = tools::scenario_of_json(tools::scenario_json(written), "t");
  for (const sim::Scenario& scenario : {written, std::get<sim::Scenario>(read_again)}) {
    const Run played = run(scenario);
    CHECK(played.outcome.judgement.passed);
    CHECK(played.outcome.judgement.events.acknowledged == played.outcome.judgement.events.submitted);
    CHECK(longest_wait_ms(played) / 1'000 == Approx(closes ? 20 : 2).margin(1));
  }
}

TEST_CASE("`acked_within` judges the copies of clients that leave a slow group, too") {
  sim::Scenario scenario = with_fault("{at: 6s, pause: n3, for: 20s}", ", patience: 300ms");
  scenario.expect.acked_within = Duration::ms(500);
  const sim::Judgement judgement = run(scenario).outcome.judgement;
  const auto acked = std::ranges::find(judgement.expectations, "acked_within", &sim::Expectation::name);
  REQUIRE(acked != judgement.expectations.end());
  CHECK_FALSE(acked->held);
}

TEST_CASE("`patience` is the timeout of the clients") {
  const Run played = run(with_fault("{at: 6s, pause: n1, for: 8s}", ", patience: 500ms"));
  CHECK(longest_wait_ms(played) == Approx(500).margin(100));
}

TEST_CASE("without clients, a paused node misses its turns") {
  const Run played = run(with_fault("{at: 6s, pause: n1, for: 8s}", ", clients: 0"));
  CHECK(played.outcome.count(Kind::request) == 0);
  CHECK(played.outcome.count(Kind::blocked) == 80);
  CHECK(played.outcome.judgement.events.acknowledged == 401);
}

TEST_CASE("a client that finds no node gives up, and a new one follows it") {
  sim::Scenario scenario = with_fault("{at: 4s, crash: all, for: 20s}", ", clients: 1");
  scenario.workload[0].stop = Duration::s(40);
  const Run played = run(scenario);
  const std::vector<Note> answers = played.log.of(Kind::answer);
  const auto given_up = std::ranges::count_if(answers, [](const Note& note) { return note.more.fact.empty(); });
  CHECK(given_up == Approx(15 * 30).margin(10));
  CHECK(answers.size() == played.outcome.count(Kind::request));
  CHECK(answers.back().record.id.client() == 2);
  CHECK(played.outcome.judgement.passed);
}

TEST_CASE("a client that has moved pays the latency to its new node") {
  sim::Scenario scenario = with_fault("{at: 1s, crash: n1}", ", from: n1");
  sim::LinkPatch far;
  far.latency = {sim::Latency::Shape::fixed, Duration::ms(40)};
  scenario.links.push_back({named({0}), named({1, 2}), far});
  const Run played = run(scenario);
  CHECK(ms(played.log.of(Kind::answer).back().record.at) - ms(played.log.of(Kind::request).back().record.at) ==
        Approx(80).margin(2));
}

TEST_CASE("a load has a client for each node, but none in a saved failure or an older trace") {
  const auto clients_of = [](const std::string& head, const std::string& keys) {
    return good(head + decode_support::with_nodes("workload: [{submit: 5/s" + keys + "}]")).workload[0].clients;
  };
  CHECK(clients_of("", "") == 5);
  CHECK(clients_of("", ", from: [n1, n2]") == 2);
  CHECK(clients_of("", ", from: leader") == 1);
  CHECK(clients_of("", ", from: followers") == 4);
  CHECK(clients_of("# Fails by integrity\n", "") == 0);
  CHECK(clients_of("# Fails by design in a partition\n", "") == clients_of("", ""));
  CHECK(clients_of("", "\n# Fails by integrity\n") == clients_of("", ""));
  CHECK(clients_of("# Fails by integrity\n", ", clients: 7") == 7);
  const auto of_trace =
      tools::scenario_of_json(tools::Json::parse(R"({"version":1,"nodes":3,"workload":[{"submit":"5/s"}]})"), "t");
  CHECK(std::get<sim::Scenario>(of_trace).workload[0].clients == 0);
  decode_support::wrong("workload: [{submit: 5/s, clients: 0, patience: 1s}]",
                        "3:38: patience: this load has no clients; give `clients`, or leave it out");
}

TEST_CASE("a request that is answered as ordered or as a repetition must be in the order") {
  const auto told = GENERATE(sim::Told::ordered, sim::Told::repeated, sim::Told::rejected, sim::Told::uncertain);
  const sim::Scenario scenario = with_fault("");
  sim::Judge judge{scenario};
  std::vector<sim::Violation> violations;
  const core::Details details = told == sim::Told::ordered ? sim::details_of_ordered() : sim::details_of(told, "why");
  judge.on({.kind = Kind::answer, .node = 0, .id = core::EventId::asked_by(1, 1), .more = &details}, violations);
  CHECK(violations.size() == (told == sim::Told::ordered || told == sim::Told::repeated ? 1U : 0U));
}

TEST_CASE("fuzz draws loads with and without clients") {
  std::size_t with_clients = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) with_clients += sim::has_load_clients(sim::swarm(seed)) ? 1U : 0U;
  CHECK(with_clients > 30);
  CHECK(with_clients < 100);
}
