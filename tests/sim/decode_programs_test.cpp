// Scenarios whose nodes are programs: what they say, what they cannot say, and what is likely to be a mistake.
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/rules.hpp"
#include "tests/sim/decode_support.hpp"

using namespace decode_support;

namespace {

const std::string kTest = "program: python3 mine.py\nworkload: [{test: broadcast}]\n";

std::vector<std::string> warnings(const std::string& rest) {
  std::vector<sim::Problem> found;
  REQUIRE(std::holds_alternative<sim::Scenario>(sim::decode(with_nodes(rest), "story.yaml", &found)));
  std::vector<std::string> list;
  for (const sim::Problem& problem : found) list.push_back(problem.message);
  return list;
}

}  // namespace

TEST_CASE("a test has Maelstrom's options, and ends as other loads do") {
  const sim::Scenario one = good(with_nodes(kTest));
  CHECK(one.test->program == std::vector<std::string>{"python3 mine.py"});
  CHECK(one.test->interval == core::Duration::ms(200));
  CHECK(one.test->stop == core::Duration::s(45));
  const sim::Scenario all = good(
      "version: 1\nnodes: 2\nprogram: [./a, ./b --fast]\nworkload:\n"
      "  - {test: txn-list-append, rate: 10/s, start: 1s, stop: 20s, concurrency: 8, availability: total,\n"
      "     consistency_models: read-committed, key_count: 3, max_txn_length: 2, max_writes_per_key: 9}\n");
  CHECK(all.test->program.size() == 2);
  CHECK((all.test->concurrency == 8 && all.test->total_availability && all.test->key_count == 3));
  CHECK(all.test->consistency_model == "read-committed");
}

TEST_CASE("a command line is read as by a shell without variables and patterns") {
  const auto words = [](const std::string& text) { return sim::parse_command(text).value.value(); };
  using Words = std::vector<std::string>;
  CHECK(words("  python3  mine.py\t-v ") == Words{"python3", "mine.py", "-v"});
  CHECK(words(R"(a "b c" 'd "e' f\ g '' 'it'\''s' $HOME)") == Words{"a", "b c", "d \"e", "f g", "", "it's", "$HOME"});
  wrong("program: \"python3 'x\"\nworkload: [{test: echo}]\n",
        "3:10: program: 'python3 'x' has a quote without its other half");
  wrong("program: ' '\nworkload: [{test: echo}]\n", "3:10: program: a command begins with the name of a program");
}

TEST_CASE("what programs cannot have is refused, with what to do instead") {
  wrong("program: python3 mine.py\n",
        "3:10: program: there is no test; add one to the workload, as in {test: broadcast}, or rules under `observe`");
  wrong("program: [./a, ./b]\nworkload: [{test: echo}]\n",
        "3:10: program: 2 commands for 5 nodes; give one for each, or a single one for all");
  wrong("workload: [{test: brodcast}]\n", "3:19: test: unknown value 'brodcast'; did you mean 'broadcast'?");
  wrong("workload: [{test: echo}, {test: kafka}]\n", "3:27: test: the workload has one already; write a file for each");
  wrong("workload: [{test: echo}, {submit: 1/s}]\n",
        "3:27: submit: programs get nothing but the requests of their test; leave this item out");
  wrong(kTest + "expect: {final_leader: n1}\n",
        "5:10: final_leader: which program leads, if any, is not known here; add `observe: {leader: PATTERN}`");
  wrong(kTest + "expect: {violations: [lost-brodcast]}\n",
        "5:23: violations: unknown invariant 'lost-brodcast'; did you mean 'lost-broadcast'?");
  wrong(kTest + "faults: [{at: 5s, isolate: [n1, leader], for: 5s}]\n",
        "5:33: leader: which program leads, if any, is not known here; name a node, or say random, highest or "
        "minority, or add `observe: {leader: PATTERN}`");
  CHECK(simulates_files(good(with_nodes(kTest + "faults: [{at: 5s, disk: {node: n1, fault: torn_write}}]\n"))));
  refused("version: 1\nnodes: [{name: c1}]\nworkload: [{test: echo}]\n",
          "2:8: nodes: 'c1' is the name of a client or service of the test; choose another");
  CHECK(problems(with_nodes("expect: {violations: [lost-broadcast]}\n")).size() == 1);  // no test, no such rule
}

TEST_CASE("a scenario of programs has every fault that makes sense for them") {
  good(with_nodes(kTest +
                  "group: {storage: volatile}\n"
                  "faults:\n"
                  "  - {at: 1s, crash: random, for: 1s}\n"
                  "  - {at: 3s, rolling_restart: all, for: 100ms, wait: 100ms}\n"
                  "  - {at: 6s, clock: {node: n1, drift: 100ppm, step: -1h}, for: 1s}\n"
                  "  - {when: {kind: recv, type: gossip, node: n2}, plus: 0ms, pause: it, for: 1s}\n"
                  "  - {at: 9s, link: {from: all, to: all, loss: 20%, duplicate: 10%}, for: 1s}\n"
                  "expect: {violations: [lost-broadcast], tolerated: [program-ended], at_least: {crash: 6}}\n"));
}

TEST_CASE("settings without effect get a warning, and faults that outlast the test need none") {
  CHECK(warnings(kTest).empty());
  CHECK(warnings(kTest + "timing: {retransmit: 1s}\ngroup: {quorum: none}\n") ==
        std::vector<std::string>{"timing: but for `clock_drift_max`, this has no effect on programs; leave it out"});
  CHECK(warnings(kTest + "expect: {at_least: {deliver: 1}}\n") ==
        std::vector<std::string>{"at_least: 1 deliver cannot be met: the nodes are programs"});
  CHECK(warnings(kTest + "faults: [{at: 5s, isolate: n1}]\n").empty());
  CHECK(warnings("workload: [{test: broadcast, stop: 45s}]\nfaults: [{every: 10s, isolate: n1, for: 6s}]\n").empty());
}
