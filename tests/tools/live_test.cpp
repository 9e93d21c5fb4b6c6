// Real processes, real sockets, real disks: what `live` says of a scenario is what `run` says, its trace is one that
// could be, and nothing is left behind, however it ends.
#include <algorithm>
#include <catch2/catch.hpp>
#include <map>
#include <set>

#include "core/apps/city/plan.hpp"
#include "core/json/json.hpp"
#include "tests/support/folder.hpp"
#include "tests/support/until.hpp"
#include "tests/tools/text.hpp"
#include "tools/runs/trace/trace_reader.hpp"

namespace {

using json = core::Json;

// Four seconds in which everything that usually takes seconds takes tenths.
std::string scenario(const std::string& name, const std::string& rest) {
  return "version: 1\nname: " + name +
         "\nduration: 4s\nnodes: 3\n"
         "timing: {heartbeat_interval: 50ms, phi_min_stddev: 30ms, phi_acceptable_pause: 250ms, answer_timeout: 100ms,"
         " election_timeout: 300ms, hold_timeout: 300ms}\n"
         "network: {default: {latency: 1ms..3ms, loss: 0%}}\n"
         "workload: [{submit: 100/s, from: all, start: 500ms, stop: 2500ms, chain: 3}]\n" +
         rest;
}

constexpr const char* kSafe = "expect: {settle: 900ms, delivered: all, final_leader: n3, at_least: {ack: 100}}\n";
constexpr const char* kJoins =
    "nodes: [{name: n1, id: 1}, {name: n2, id: 2}, {name: n3, id: 3}, {name: n4, id: 4}]\n"
    "workload: [{submit: 100/s, from: [n2, n3], start: 500ms, stop: 2500ms, chain: 3}, {join: n4, at: 1s},"
    " {leave: n1, at: 1500ms}]\n"
    "expect: {settle: 900ms, delivered: all, final_leader: n4, at_least: {ack: 100, leave: 1}}\n";
constexpr const char* kLightsPlan =
    "{lights: {green: 300ms, min_green: 100ms, yellow: 100ms, all_red: 100ms, plan: demand, cars_every: 100ms}}, ";
// The leader is killed during a green, then a node of lamps stands still.
constexpr const char* kLights =
    "faults: [{when: {kind: light, nth: 7}, plus: 100ms, crash: leader, for: 300ms}, {at: 2s, pause: n1, for: 700ms}]\n"
    "expect: {settle: 900ms, delivered: all, final_leader: n3, at_least: {ack: 100, light: 18}}\n";
constexpr const char* kDispatchLoad =
    "{dispatch: {cars: 4, ambulances: 2, hospitals: 2, beds: 4, crash_every: 250ms, start: 400ms, stop: 1900ms,"
    " leg: 50ms, handover: 50ms, stay: 500ms, patience: 300ms, give_back: 500ms,"
    " away: [{who: ambulance2, at: 1200ms, for: 300ms}]}}, ";
constexpr const char* kDispatch =
    "faults: [{when: {kind: dispatch, nth: 8}, plus: 0ms, crash: leader, for: 300ms}]\n"
    "expect: {settle: 900ms, delivered: all, completed: all, final_leader: n3, at_least: {ack: 100, dispatch: 130}}\n";
constexpr const char* kSplit =
    "group: {quorum: none}\nfaults: [{at: 1s, partition: [[n1], [n2, n3]], for: 1s}]\n"
    "expect: {violations: [prefix_agreement], tolerated: [durability, liveness, no_gap, integrity, fifo, causal,"
    " monotone, bully, epoch_leader]}\n";

// By name; each with a fault of another kind.
std::map<std::string, std::string> scenarios() {
  std::map<std::string, std::string> all;
  const auto add = [&](const std::string& name, const std::string& rest) { all[name] = scenario(name, rest); };
  const auto safe = [&](const std::string& name, const std::string& faults, const std::string& group = "") {
    add(name, group + "faults: [" + faults + "]\n" + kSafe);
  };
  safe("crash", "{when: {kind: order, nth: 50}, plus: 0ms, crash: it, for: 500ms}");
  safe("partition", "{at: 1s, partition: [[n3], [n1, n2]], for: 700ms}");
  safe("cut", "{at: 1s, cut: {from: n3, to: [n1, n2]}, for: 700ms}");
  safe("pause", "{at: 1s, pause: leader, for: 700ms}");
  safe("rough-links", "{at: 1s, link: {from: all, to: all, loss: 20%, latency: 1ms..20ms, duplicate: 20%}, for: 1s}");
  safe("clock", "{at: 1s, clock: {node: n3, drift: 4000ppm}, for: 1s}");
  safe("slow-disk", "{at: 1s, disk: {node: n2, fault: slow, latency: 5ms..20ms}, for: 1s}");
  safe("hanging-disk", "{at: 1s, disk: {node: n3, fault: hang}, for: 700ms}");
  safe("full-disk", "{at: 1s, disk: {node: n3, fault: full}, for: 300ms}, {at: 1500ms, restart: crashed}");
  safe("corrupt-disk", "{at: 1s, disk: {node: n3, fault: corrupt}}, {at: 1100ms, crash: n3, for: 200ms}");
  safe("torn-write", "{at: 1s, disk: {node: all, fault: torn_write}}, {at: 1100ms, crash: all, for: 200ms}");
  safe("amnesia", "{at: 1s, crash: n3, for: 300ms}", "group: {storage: volatile}\n");
  add("split-brain", kSplit);
  const auto city = [&](const std::string& name, const std::string& rest, const char* load) {
    std::string text = scenario(name, rest);
    all[name] = text.insert(text.find("{submit"), load);
  };
  city("lights", kLights, kLightsPlan);
  city("dispatch", kDispatch, kDispatchLoad);
  std::string joins = scenario("joins", kJoins);
  joins.erase(joins.find("nodes: 3\n"), 9);
  joins.erase(joins.find("workload:"), joins.find("nodes:") - joins.find("workload:"));
  all["joins"] = joins;
  return all;
}

// A stall of the machine can cause such a violation, but no other.
bool is_missed_deadline(const json& violation) {
  const std::set<std::string> timed{"bully", "liveness", "progress", "stability", "no_starvation"};
  if (violation["invariant"] == "membership")
    return tests::has(violation["detail"].get<std::string>(), "has been settled since");
  return timed.contains(violation["invariant"]);
}

// Of each scenario: which expectations held. Checks that the run was safe.
std::map<std::string, json> outcomes(const tests::Folder& folder) {
  std::map<std::string, json> found;
  const json document = json::parse(folder.read("out"));
  for (const json& result : document["results"]) {
    std::set<std::string> violated;
    for (const json& violation : result["violations"])
      if (!is_missed_deadline(violation)) violated.insert(violation["invariant"]);
    json expectations;
    for (const json& expectation : result["expectations"])
      expectations[expectation["name"].get<std::string>()] = expectation["held"];
    found[result["scenario"]] = expectations;
    CAPTURE(result["scenario"], violated);
    if (result["scenario"] != "split-brain") CHECK(violated.empty());
    CHECK_FALSE(violated.contains("honesty"));
  }
  return found;
}

// The disks of the nodes are then slow only where the scenario says so. `folder` is in memory.
std::string in_memory(const tests::Folder& folder) {
  return "TMPDIR=" + folder.path.string();
}

// Runs NAME.yaml until its expectations hold: a stall of the machine may leave too little time for them, so each run
// is longer. Every run must be safe. The last one is kept in `there`.
void live_until_expected(const tests::Folder& folder, const std::string& name, const std::string& flags = "") {
  for (const char* duration : {"4s", "10s", "30s"}) {
    std::filesystem::remove_all(folder.path / "there");
    REQUIRE(folder.call("live " + name + ".yaml --json --keep there --set duration=" + duration + " " + flags) <= 1);
    const json expectations = outcomes(folder).at(name);
    if (std::ranges::all_of(expectations, [](const json& held) { return held == true; })) return;
  }
  FAIL(folder.read("out"));
}

// Whether a process of a node is there; their names are theirs alone.
bool node_runs(const std::string& name) {
  for (const auto& process : std::filesystem::directory_iterator("/proc")) {
    std::ifstream comm(process.path() / "comm");
    std::string running;
    if (std::getline(comm, running) && running == "bellwether " + name) return true;
  }
  return false;
}

}  // namespace

TEST_CASE("a live run is safe, and meets the expectations that the simulated one meets", "[live]") {
  const tests::Folder folder("live_parity", tests::memory_directory());
  std::string files;
  for (const auto& [name, text] : scenarios()) {
    folder.write(name + ".yaml", text);
    files += name + ".yaml ";
  }
  CHECK(folder.call("run --json " + files) == 0);
  const auto expected = outcomes(folder);
  CHECK(expected.size() == scenarios().size());
  static_cast<void>(folder.call("live --json -j 3 " + files, in_memory(folder)));  // its exit code repeats the verdicts
  CHECK(folder.read("out").find("\"mode\":\"live\"") != std::string::npos);
  const auto found = outcomes(folder);
  for (const auto& [name, outcome] : expected) {
    CAPTURE(name);
    if (found.at(name) != outcome) live_until_expected(folder, name);
  }
}

TEST_CASE("the trace of a live run could be one: time goes on, and what arrives was sent", "[live]") {
  const tests::Folder folder("live_trace", tests::memory_directory());
  folder.write("crash.yaml", scenarios().at("crash"));
  live_until_expected(folder, "crash", "--wire json --trace trace.jsonl");
  tools::TraceReader trace((folder.path / "trace.jsonl").string());
  CHECK(trace.header()["mode"] == "live");
  std::int64_t now = 0;
  std::map<std::uint64_t, std::string> sent;  // message: receiver
  std::map<std::string, int> counts;
  std::set<std::string> submitted;
  while (trace.next()) {
    const tools::Json record = *trace.record();
    const std::string kind = record["kind"];
    ++counts[kind];
    CHECK(record["at"].get<std::int64_t>() >= now);
    now = record["at"];
    if (kind == "send") CHECK(sent.emplace(record["msg"], record["to"]).second);
    if (kind == "recv") CHECK(sent[record["msg"]] == record["node"].get<std::string>());
    if (kind == "submit") CHECK(submitted.insert(record["event"]).second);
    if (kind == "deliver" && record["event"].get<std::string>()[0] != '@') CHECK(submitted.contains(record["event"]));
  }
  CHECK(counts["crash"] == 1);
  CHECK(counts["restart"] == 1);
  CHECK(counts["recv"] > counts["submit"]);
}

TEST_CASE("lamps outlive their nodes, and what they said is recorded", "[live]") {
  const tests::Folder folder("live_lamps", tests::memory_directory());
  folder.write("lights.yaml", scenarios().at("lights"));
  live_until_expected(folder, "lights");
  tools::TraceReader trace((folder.path / "there" / "trace.jsonl").string());
  std::string node, last;  // of the node that was stopped
  int while_stopped = 0;
  while (trace.next()) {
    const tools::Json record = *trace.record();
    const std::string kind = record["kind"];
    if (kind == "pause") node = record["node"];
    if (kind == "resume") node.clear();
    if (kind != "light" || record["node"] != node) continue;
    ++while_stopped, last = record["colour"];
  }
  CHECK((while_stopped == 0 || last == "RED"));
  CHECK(folder.call("replay there --json") <= 1);  // the simulation repeats stalls, and may miss a deadline
  const json document = json::parse(folder.read("out"));
  INFO(document["group"]);
  CHECK(std::ranges::all_of(document["group"].at("result").at("violations"), is_missed_deadline));
  CHECK(document["lives"].size() == 4);
  for (const json& life : document["lives"]) CHECK(life["difference"].is_null());
}

TEST_CASE("a live run that is broken off leaves no process behind", "[live]") {
  const tests::Folder folder("live_end");
  const std::string name = "x" + std::to_string(getpid() % 1000);  // names of processes are short
  folder.write("long.yaml", "version: 1\nname: long\nduration: 60s\nnodes: [{name: " + name + "}]\n");
  CHECK(folder.call("live long.yaml", "timeout --preserve-status -s INT 2") == 130);
  CHECK(folder.read("err").find("interrupted") != std::string::npos);
  CHECK_FALSE(node_runs(name));
  CHECK(folder.call("live long.yaml", "timeout -s KILL 2") == 137);
  tests::until([&] { return !node_runs(name); });
}

TEST_CASE("what only the simulator can do is refused before anything runs", "[live]") {
  const tests::Folder folder("live_refused");
  folder.write("old.yaml",
               "version: 1\nname: old\nduration: 2s\nnodes: 2\n"
               "faults:\n  - {at: 1s, disk: {node: n1, fault: rollback}}\n");
  CHECK(folder.call("live old.yaml --keep there") == 2);
  CHECK(folder.read("err").find("old.yaml:6:1: live cannot bring back an old copy of a disk") != std::string::npos);
  CHECK_FALSE(std::filesystem::exists(folder.path / "there"));
}

TEST_CASE("what nodes leave behind is kept if it is asked for", "[live]") {
  const tests::Folder folder("live_keep");
  folder.write("short.yaml", "version: 1\nname: short\nduration: 1s\nnodes: 2\n");
  CHECK(folder.call("live short.yaml --keep there") == 0);
  CHECK(std::filesystem::exists(folder.path / "there" / "n2" / "store.db"));
  CHECK(folder.call("live short.yaml --keep there") == 2);
  CHECK(folder.read("err").find("not empty") != std::string::npos);
  CHECK(folder.call("live short.yaml --keep elsewhere --seeds 1..2") == 2);
  CHECK(folder.read("err").find("exactly one run") != std::string::npos);
}
