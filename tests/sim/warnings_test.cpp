// Warnings about what a valid file asks for and cannot have: each kind once, and next to it a file that is in order.
#include <catch2/catch.hpp>

#include "tests/sim/decode_support.hpp"

using namespace decode_support;

namespace {

// "LINE:COLUMN: message" of each warning. The text begins in line 3, after five nodes.
std::vector<std::string> warnings(const std::string& rest) {
  std::vector<sim::Problem> found;
  const auto decoded = sim::decode(with_nodes(rest), "story.yaml", &found);
  CAPTURE(rest, problems(with_nodes(rest)));
  REQUIRE(std::holds_alternative<sim::Scenario>(decoded));
  std::vector<std::string> list;
  for (const sim::Problem& problem : found)
    list.push_back(std::to_string(problem.line) + ":" + std::to_string(problem.column) + ": " + problem.message);
  return list;
}

void warns(const std::string& rest, const std::string& expected) {
  CAPTURE(rest);
  CHECK(warnings(rest) == std::vector<std::string>{expected});
}

void is_fine(const std::string& rest) {
  CAPTURE(rest);
  CHECK(warnings(rest).empty());
}

std::string event_and(const std::string& faults) {
  return "workload: [{event: x, from: n3, at: 12s}]\nfaults: [" + faults + "]\n";
}

std::string fault(const std::string& keys) {
  return "faults: [" + keys + "]\n";
}

}  // namespace

TEST_CASE("a load that stops before it starts") {
  warns("duration: 10s\nworkload: [{submit: 20/s, start: 10s}]\n",
        "4:21: submit: this load submits nothing: it starts at 10s, which is too late; give an earlier 'start' or a "
        "longer duration");
  is_fine("duration: 10s\nworkload: [{submit: 20/s}]\n");
  is_fine("duration: 10s\nworkload: [{submit: 20/s, stop: 9s}]\n");
  is_fine("duration: 10s\nworkload: [{submit: 20/s}]\nexpect: {settle: 5s}\n");
  warns("workload: [{submit: 1/s, start: 2s, from: n1}]\nfaults: [{at: 1s, crash: n1}]\n",
        "3:43: from: this load submits nothing: n1 is down from 1s on; choose another node or another time");
  warns(
      "workload: [{submit: 1/s, from: n1, chain: 3}]\n",
      "3:43: chain: the events of a chain are submitted at different nodes, and this load has only n1; name more nodes "
      "in 'from'");
  warns("duration: 10s\nworkload: [{dispatch: {cars: 2, start: 10s}}]\n",
        "4:23: dispatch: no car reports a crash: it starts at 10s, which is too late; give an earlier 'start' or a "
        "longer duration");
}

TEST_CASE("an event at a node that does not run then") {
  const std::string lost = "3:29: from: 'x' is never submitted: ",
                    hint = "; choose another node, or another time than 12s";
  warns(event_and("{at: 10s, crash: n3}"), lost + "n3 is down from 10s on" + hint);
  warns(event_and("{at: 10s, crash: all, for: 5s}"), lost + "n3 is down from 10s to 15s" + hint);
  warns(event_and("{at: 12s, pause: [n1, n3], for: 5s}"), lost + "n3 is paused from 12s to 17s" + hint);
  warns("workload: [{event: x, from: n3, at: 12s}, {join: n3, at: 20s}]\n", lost + "n3 joins only at 20s" + hint);
  is_fine(event_and("{at: 10s, crash: n3, for: 2s}"));
  is_fine(event_and("{at: 10s, crash: n3}, {at: 11s, restart: crashed}"));
  is_fine(event_and("{at: 10s, crash: leader}"));
  is_fine(event_and("{at: 13s, crash: n3}"));
  is_fine(event_and("{at: 10s, pause: n3}, {at: 11s, heal: all}"));
  // The first crash is still in force, so the second one strikes nobody.
  is_fine(event_and("{at: 8s, crash: [n3, n2], for: 3s}, {at: 10s, crash: [n3, n1]}"));
}

TEST_CASE("changes of the membership without an effect") {
  warns("workload: [{leave: n2, at: 9s}]\nfaults: [{at: 5s, crash: n2}]\n",
        "3:20: leave: this has no effect: n2 is down from 5s on, and only a running node can ask to leave");
  warns("workload: [{join: n2, at: 9s}, {join: n2, at: 12s}]\n",
        "3:39: join: this has no effect: n2 joins at 9s already");
  is_fine("workload: [{leave: n2, at: 9s}, {join: n2, at: 30s}]\n");
}

TEST_CASE("faults that strike nobody") {
  warns(fault("{at: 5s, restart: n2}"),
        "3:28: restart: this strikes nobody: no node that it means has crashed by 5s; put the crash before it");
  warns(fault("{at: 5s, crash: n2}, {at: 9s, crash: n2}"),
        "3:47: crash: this strikes nobody: n2 is down from 5s on; choose another node or another time");
  warns(fault("{at: 5s, calm: all}, {at: 9s, crash: n2}"),
        "3:47: crash: this never strikes: no fault does after the calm at 5s; put it before");
  warns(fault("{at: 5s, partition: [[n1, n2, n3, n4, n5]]}"),
        "3:30: partition: this cuts no link: one of its groups has all nodes; put each side into a group of its own");
  warns(
      fault("{at: 40s, rolling_restart: all, for: 2s}"),
      "3:37: rolling_restart: this is not finished when the run ends: it takes 30s for 5 nodes, and 20s are left; make "
      "the run longer, or 'for' and 'wait' shorter");
  is_fine(fault("{at: 5s, crash: n2}, {at: 9s, restart: n2}, {at: 12s, crash: n2}"));
  is_fine(fault("{at: 20s, rolling_restart: all, for: 2s}"));
}

TEST_CASE("a `when` whose record never comes") {
  const std::string never = "3:24: when: this fault never strikes: the trace does not get ";
  warns(fault("{crash: n2, when: {kind: pause}}"),
        "3:28: when: this fault never strikes: the trace does not get pause "
        "record 1 like that, since no fault pauses a node");
  warns(fault("{crash: it, when: {kind: submit, nth: 4}}"),
        "3:28: when: this fault never strikes: the trace does not get submit record 4 like that, since the workload "
        "submits 0 events at most");
  warns(fault("{crash: it, when: {kind: deliver, type: voters_changed}}"),
        "3:28: when: this fault never strikes: the trace does not get deliver record 1 like that, since no node joins, "
        "leaves or is removed");
  warns(
      fault("{crash: n2, when: {kind: fault}}"),
      "3:28: when: this fault never strikes: the trace does not get fault record 1 like that, since the faults of the "
      "file strike 1 times at most");
  is_fine(fault("{crash: n2, when: {kind: fault}}, {at: 1s, pause: n1}"));
  is_fine("workload: [{submit: 1/s}]\n" + fault("{crash: it, when: {kind: submit, nth: 4}}"));
}

TEST_CASE("expectations that no run can meet") {
  const auto expect = [](const std::string& keys) { return "expect: {" + keys + "}\n"; };
  warns(expect("leader_within: 500ms"),
        "3:25: leader_within: 500ms cannot be met: a group elects its first leader `answer_timeout` (1s) after it "
        "starts");
  warns(expect("leader_at: {100ms: any}"),
        "3:21: leader_at: this cannot be met at 100ms: a group elects its first "
        "leader `answer_timeout` (1s) after it starts");
  warns(fault("{at: 5s, crash: n5}") + expect("final_leader: n5"),
        "4:24: final_leader: this cannot be met: n5 is down from 5s on");
  warns(expect("delivered: all"), "3:21: delivered: this cannot be met: nothing is submitted");
  warns("workload: [{event: x, from: n1, at: 55s}]\n" + expect("delivered: all"),
        "4:21: delivered: this cannot be met: it asks for events that are submitted at least 10s (election_timeout + "
        "hold_timeout) before the end, and the first one comes at 55s; make the run longer");
  is_fine("program: ./node.py\nworkload: [{test: total-order}]\n" + expect("delivered: all"));
  warns(expect("acked_within: 2s"), "3:24: acked_within: this cannot be met: nothing is submitted");
  warns("workload: [{submit: 1/s, stop: 10s}]\n" + expect("at_least: {ack: 11}"),
        "4:26: at_least: 11 ack cannot be met: the workload submits 10 events at most");
  warns(expect("at_least: {crash: 1}"), "3:28: at_least: 1 crash cannot be met: nothing crashes a node");
  warns(expect("at_most: {start: 4}"), "3:27: at_most: 4 start cannot be met: each node starts");
  warns(expect("invariants: [causal, linearizable]"),
        "3:31: invariants: linearizable is never judged: the workload has no operations of the key-value store");
  warns("duration: 9s\n" + expect("violations: [bully]"),
        "4:23: violations: bully is never judged: it is judged `settle` (15s) after the last disturbance, and the run "
        "lasts 9s");
  is_fine("workload: [{submit: 1/s, stop: 10s}]\n" +
          expect("at_least: {ack: 10}, delivered: all, acked_within: 1s, leader_within: 2s, final_leader: n5"));
}

TEST_CASE("warnings: a network on which the protocol promises no steady leader") {
  CHECK(warnings("network: {latency: 600ms}\n").at(0).find("a round trip takes up to 1200ms") != std::string::npos);
  CHECK(warnings("network: {loss: 11%}\n").at(0).find("above 10%") != std::string::npos);
  is_fine("network: {latency: 600ms, loss: 10%}\ntiming: {answer_timeout: 2s, heartbeat_interval: 600ms}\n");
  is_fine("network: {links: [{from: n5, latency: 5s, loss: 90%}]}\n");
}

TEST_CASE("timers that contradict each other or the links") {
  const auto says = [](const std::string& rest, const std::string& words) {
    const std::vector<std::string> found = warnings(rest);
    REQUIRE(found.size() == 1);
    CHECK(found.front().find(words) != std::string::npos);
  };
  const std::string distant = "network: {links: [{from: n5, to: all, both: true, latency: 800ms}]}\n";
  says("timing: {election_timeout: 300ms}\n", "election_timeout: 300ms is shorter than answer_timeout");
  says("timing: {heartbeat_interval: 6s}\n", "election_timeout: 5s is shorter than heartbeat_interval");
  says(distant + "timing: {election_timeout: 1s}\n", "raise it to 1600ms");
  says("timing: {hold_timeout: 1ms}\n", "hold_timeout: 1ms is shorter than the latency");
  says("timing: {detector: fixed, fixed_timeout: 600ms}\n", "running nodes are suspected");
  says("timing: {retransmit: 10s}\n", "longer than the failure detector waits");
  says("network: {latency: 120ms}\ntiming: {heartbeat_interval: 100ms}\n", "not be replaced; raise it to 120ms");
  says("network: {links: [{latency: 600ms}]}\n", "not be replaced; raise it to 600ms");
  says("network: {links: [{from: [n1, n2], to: [n3, n4], both: true, latency: 2s}]}\n", "not be replaced");
  is_fine("network: {latency: 100ms}\ntiming: {heartbeat_interval: 100ms}\n");
  is_fine(distant);
  is_fine("timing: {heartbeat_interval: 50ms, answer_timeout: 100ms, election_timeout: 300ms}\n");
}
