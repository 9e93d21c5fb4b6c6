// Violations explained: the right witnesses, a story that hangs together, short enough to read.
#include "tools/runs/explain/explain.hpp"

#include <algorithm>
#include <array>
#include <catch2/catch.hpp>

#include "sim/run/world/replay.hpp"
#include "tests/sim/records.hpp"
#include "tests/tools/text.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/runs/explain/branches.hpp"
#include "tools/runs/explain/explain_report.hpp"
#include "tools/runs/explain/rules.hpp"

namespace {

using core::EventId;
using records::HandMadeRun;
using records::n1, records::n2, records::n3;

sim::Scenario shipped(const std::string& name) {
  return tools::load_scenarios({std::string(SOURCE_DIR) + "/scenarios/" + name + ".yaml"}).at(0);
}

// The graph gets the violations that the judge finds, too, as a trace does.
struct Explained {
  explicit Explained(HandMadeRun& given) : run{given} { run.listener = &graph; }

  HandMadeRun& run;
  tools::CausalGraph graph;

  tools::Explanation of(const std::string& invariant) const {
    for (const tools::Explanation& explanation : tools::explain(graph, run.scenario))
      if (explanation.invariant == invariant) return explanation;
    FAIL("not explained: " + invariant);
    return {};
  }
};

std::vector<std::string> evidence(const tools::Explanation& explanation) {
  std::vector<std::string> texts;
  for (const tools::ExplanationThread& thread : explanation.threads)
    for (const tools::ExplanationStep& step : thread.steps)
      if (step.evidence) texts.push_back(step.text);
  return texts;
}

bool tells(const tools::Explanation& explanation, const std::string& text) {
  for (const tools::ExplanationThread& thread : explanation.threads)
    for (const tools::ExplanationStep& step : thread.steps)
      if (step.text.find(text) != std::string::npos) return true;
  return false;
}

using Texts = std::vector<std::string>;

constexpr EventId kA = EventId::of(n1, 1), kB = EventId::of(n2, 1);

}  // namespace

TEST_CASE("each invariant has its rule in a sentence") {
  for (const std::string& invariant : sim::invariant_names()) {
    CAPTURE(invariant);
    CHECK(tools::rule_of(invariant).ends_with('.'));
    CHECK(tools::rule_of(invariant) != tools::rule_of("unknown"));
  }
}

TEST_CASE("the evidence is the records that contradict each other") {
  HandMadeRun run{3};
  Explained explained{run};
  run.start_all().at_s(1).lead(n3, 1).at_s(2).submit(kA).submit(kB);
  SECTION("two leaders") {
    run.lead(n2, 1);
    CHECK(evidence(explained.of("epoch_leader")) == Texts{"n3 leads epoch 1", "n2 leads epoch 1"});
  }
  SECTION("two events at a number") {
    run.order(n3, 1, kA).deliver(n3, 1, kA).deliver(n1, 1, kB);
    CHECK(evidence(explained.of("prefix_agreement")) == Texts{"n3 delivers n1:1 as #1", "n1 delivers n2:1 as #1"});
    CHECK(tells(explained.of("prefix_agreement"), "n3 orders n1:1 as #1 in epoch 1"));
  }
  SECTION("a number left out") {
    run.deliver(n3, 1, kA).deliver(n3, 3, kB);
    CHECK(evidence(explained.of("no_gap")) == Texts{"n3 delivers n1:1 as #1", "n3 delivers n2:1 as #3"});
  }
  SECTION("an event at two places") {
    run.deliver(n3, 1, kA).deliver(n3, 2, kA);
    CHECK(evidence(explained.of("integrity")) == Texts{"n3 delivers n1:1 as #1", "n3 delivers n1:1 as #2"});
  }
  SECTION("a rejected event that is delivered") {
    run.deliver_rejection(n3, 1, EventId::made_in(1, 1), kA).deliver(n3, 2, kA);
    CHECK(evidence(explained.of("integrity")) == Texts{"n3 delivers #1, which rejects n1:1", "n3 delivers n1:1 as #2"});
  }
  SECTION("an event that nobody submitted") {
    run.deliver(n3, 1, EventId::of(n1, 7));
    CHECK(evidence(explained.of("integrity")) == Texts{"n3 delivers n1:7 as #1"});
  }
  SECTION("the later event of an origin first") {
    run.submit(EventId::of(n1, 2)).deliver(n3, 1, EventId::of(n1, 2)).deliver(n3, 2, kA);
    CHECK(evidence(explained.of("fifo")) == Texts{"n3 delivers n1:2 as #1", "n3 delivers n1:1 as #2"});
  }
  SECTION("an effect before its cause") {
    run.submit(EventId::of(n2, 2), {kA}).order(n3, 1, kB).deliver(n3, 1, kB).deliver(n3, 2, EventId::of(n2, 2));
    const tools::Explanation causal = explained.of("causal");
    CHECK(evidence(causal) == Texts{"n3 delivers n2:2 as #2"});
    CHECK(causal.threads.front().title == "Why n3 had not delivered n1:1");
    CHECK(tells(causal, "n1 submits n1:1"));
    CHECK(tells(causal, "n2 submits n2:2, which depends on n1:1"));
  }
  SECTION("an acknowledged event that is replaced") {
    run.order(n3, 1, kA).ack(kA, 1).restart_forgetful(n2).deliver(n2, 1, kB);
    const tools::Explanation durability = explained.of("durability");
    CHECK(evidence(durability) == Texts{"n1 acknowledges n1:1 as #1", "n2 delivers n2:1 as #1"});
    CHECK(tells(durability, "n2 restarts without its memory"));
  }
  SECTION("a loss that a node finds in itself") {
    const core::Details found{.text = "durability", .detail = "entry 2 would be replaced", .nodes = {}, .closed = {}};
    run.commit(n1, 2).put(core::Kind::recv, n1, {.type = core::MessageType::order, .peer = n3, .number = 5});
    run.put(core::Kind::violation, core::kNobody, {.more = &found});
    CHECK(evidence(explained.of("durability")) == Texts{"n1 commits up to #2", "n1 receives ORDER from n3"});
  }
  SECTION("an epoch that goes back") {
    run.follow(n1, 3).follow(n1, 2);
    CHECK(evidence(explained.of("monotone")) == Texts{"n1 is a follower in epoch 3", "n1 is a follower in epoch 2"});
  }
  SECTION("a commit that goes back") {
    run.commit(n1, 3).commit(n1, 2);
    CHECK(evidence(explained.of("monotone")) == Texts{"n1 commits up to #3", "n1 commits up to #2"});
  }
}

TEST_CASE("a violation without evidence is explained from the last disturbance on") {
  HandMadeRun run{3};
  Explained explained{run};
  run.start_all().at_s(1).lead(n3, 1).at_s(5).submit(kA).at_s(9).crash(n3).at_s(12).lead(n1, 2);
  SECTION("the wrong leader, and an event that is not delivered") {
    run.end_s(60);
    const tools::Explanation bully = explained.of("bully"), liveness = explained.of("liveness");
    CHECK(bully.threads.back().title == "Leaders since the last disturbance");
    CHECK((tells(bully, "n3 crashes") && tells(bully, "n1 leads epoch 2") && !tells(bully, "n3 leads epoch 1")));
    CHECK(liveness.threads.front().title == "Why n1 had not delivered n1:1");
    CHECK(tells(liveness, "n1 submits n1:1"));
  }
  SECTION("a leader that steps down") {
    run.at_s(40).suspect(n1, n3).suspect(n1, n2).at_s(41).trust(n1, n3).follow(n1, 2).end_s(60);
    const tools::Explanation liveness = explained.of("liveness");
    CHECK((tells(liveness, "n1 suspects n2") && tells(liveness, "n1 steps down as leader of epoch 2")));
    CHECK(!tells(liveness, "n1 suspects n3"));
  }
}

TEST_CASE("the causes of the evidence are in its causal past") {
  for (const char* name : {"split-brain", "forgetful-group", "regress/split-brain-stuck"}) {
    CAPTURE(name);
    const sim::Scenario scenario = shipped(name);
    tools::CausalGraph graph;
    const std::array<core::RecordSink*, 1> sinks{&graph};
    sim::replay(scenario, scenario.seed, sinks);
    const auto violation = [](const core::Record& r) { return r.kind == core::Kind::violation; };
    std::size_t branches = 0, tied = 0;
    for (tools::RecordIndex at = graph.first(violation); at != tools::kNoRecord && branches < 20;
         at = graph.first(violation, at + 1)) {
      for (const tools::Branch& branch : tools::branches_to(graph, at, scenario)) {
        ++branches;
        if (branch.evidence == tools::kNoRecord) continue;
        for (const tools::RecordIndex place : branch.records) {
          const core::Kind kind = graph.at(place).kind;
          const bool outside = kind == core::Kind::fault || kind == core::Kind::drop;
          CHECK((outside || !graph.path(place, branch.evidence).empty()));
          ++tied;
        }
      }
    }
    CHECK(tied > 20);
  }
}

TEST_CASE("what is told is true of the run") {
  const auto told = [](const std::string& text) {
    const auto decoded = sim::decode("version: 1\n" + text, "s.yaml");
    const auto& scenario = std::get<sim::Scenario>(decoded);
    const std::vector<tools::Explanation> all = tools::explain(scenario, scenario.seed);
    REQUIRE_FALSE(all.empty());
    std::string out;
    for (const tools::Explanation& explanation : all)
      for (const std::string& line : tools::lines_of(explanation, 400)) out += line + "\n";
    return out;
  };
  SECTION("a crash that is long over is no reason for a suspicion") {
    const std::string text = told(
        "nodes: 3\nduration: 60s\ngroup: {quorum: none}\nworkload: [{submit: 5/s, stop: 40s, clients: 0}]\nfaults:\n"
        "  - {at: 5s, crash: n3, for: 2s}\n"
        "  - {at: 20s, link: {from: n3, to: [n1, n2], both: true, loss: 100%}, for: 10s}\n");
    CHECK(tests::has(text, "suspects n3"));
    CHECK_FALSE(tests::has(text, "5.000 s  n3 crashes"));
  }
  SECTION("a voter is named once, however often its promise arrives") {
    const std::string text = told(
        "nodes: 5\nduration: 60s\ngroup: {quorum: majority}\nexpect: {tolerated: [no_conflicting_green, "
        "yellow_time]}\nnetwork: {default: {duplicate: 100%, loss: 0%}}\nworkload: [{lights: {leases: false}}]\n"
        "faults: [{at: 20s, crash: all, for: 2s}, {at: 40s, isolate: n1, for: 15s}]\n");
    const std::size_t from = text.find("promised by ");
    REQUIRE(from != std::string::npos);
    const std::string voters = text.substr(from, text.find('\n', from) - from);
    for (const char* voter : {"n1", "n2", "n3", "n4", "n5"}) CHECK(tests::count(voters, voter) <= 1);
  }
  SECTION("a slow disk loses nothing") {
    CHECK_FALSE(tests::has(
        told("nodes: 3\nduration: 60s\ngroup: {quorum: none}\nworkload: [{submit: 5/s, stop: 40s}]\nfaults:\n"
             "  - {at: 19s, disk: {node: n1, fault: slow, latency: 2ms}, for: 5s}\n"
             "  - {at: 20s, partition: [[n1, n2], [n3]], for: 10s}\n"),
        "State that was lost"));
  }
}

TEST_CASE("a trace without some of its messages is explained, too") {
  const sim::Scenario scenario = shipped("split-brain");
  tools::CausalGraph all, some;
  const std::array<core::RecordSink*, 1> sinks{&all};
  sim::replay(scenario, scenario.seed, sinks);
  for (tools::RecordIndex at = 0; at < all.size(); ++at)
    if (all.at(at).kind != core::Kind::send || all.at(at).type != core::MessageType::promise) some.on(all.at(at));
  CHECK(tools::explain(some, scenario).size() == tools::explain(all, scenario).size());
}

TEST_CASE("an explanation is short, and fits where it is printed") {
  const sim::Scenario scenario = shipped("split-brain");
  const std::vector<tools::Explanation> all = tools::explain(scenario, scenario.seed);
  REQUIRE(all.size() >= 3);
  CHECK(all[0].invariant == "prefix_agreement");
  CHECK(all[0].declared);
  CHECK(evidence(all[0]) == Texts{"n5 delivers n3:33 as #162", "n2 delivers @2:1 (epoch_started) as #162"});
  CHECK(tells(all[0], "partition: n1 n2 | n3 n4 n5"));
  CHECK(tells(all[0], "n2 does not receive ORDER from n5: the link is closed"));
  for (const tools::Explanation& explanation : all) {
    const std::vector<std::string> lines = tools::lines_of(explanation, 80);
    CHECK(lines.size() <= 30);
    CHECK(std::all_of(lines.begin(), lines.end(), [](const std::string& line) { return line.size() <= 80; }));
  }
}

TEST_CASE("a run that holds needs no explanation; one that fails an expectation gets its name") {
  sim::Scenario scenario = shipped("leader-crash");
  CHECK(tools::explain(scenario, scenario.seed).empty());
  scenario.expect.leader_within = core::Duration::ms(1);
  const std::vector<tools::Explanation> all = tools::explain(scenario, scenario.seed);
  REQUIRE(all.size() == 1);
  CHECK(all[0].invariant == "expect leader_within");
  CHECK((!all[0].threads.empty() && !all[0].declared && !all[0].breach.empty()));
}

TEST_CASE("explanations are printed with the command that repeats the run") {
  sim::Scenario scenario = shipped("split-brain");
  scenario.file = "split brain.yaml";
  const tools::Job job{&scenario, 1};
  const std::vector<tools::Explanation> all = tools::explain(scenario, 1);
  const std::string text = tools::explanations_text(all, job, "bellwether", {}, 100);
  CHECK(text.starts_with("· prefix_agreement at 12.427 s (declared by the scenario)\n"));
  CHECK(text.ends_with("\n\nrepeat: bellwether run 'split brain.yaml' --seed 1\n"));
  CHECK(tools::explanations_text({}, job, "bellwether", {}, 100).starts_with("✓ nothing is violated"));
  const auto json = tools::explanations_json(all, job, "bellwether");
  CHECK(json["explanations"][0]["invariant"] == "prefix_agreement");
  CHECK(json["explanations"][0]["threads"][1]["steps"][0]["text"] == "partition: n1 n2 | n3 n4 n5");
  CHECK(json["repeat"] == "bellwether run 'split brain.yaml' --seed 1");
}
