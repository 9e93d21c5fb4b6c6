// What a run says about its clients and its failovers, against what its records show.
#include <algorithm>
#include <catch2/catch.hpp>
#include <map>
#include <set>
#include <vector>

#include "sim/judge/verdict/names.hpp"
#include "tests/sim/decode_support.hpp"
#include "tests/tools/text.hpp"
#include "tools/runs/figures/client_waits.hpp"
#include "tools/runs/figures/run_times.hpp"
#include "tools/runs/report/story.hpp"
#include "tools/runs/report/verdict_json.hpp"

using tests::has;

namespace {

using core::Duration;
using core::Instant;
using core::Kind;

struct FlatRecords : core::RecordSink {
  std::vector<core::Record> all;  // their events and details are gone
  void on(const core::Record& record) override {
    if (!core::is_about_message(record.kind)) all.push_back(record);
  }
};

struct Told {
  sim::Scenario scenario;
  FlatRecords records{};
  tools::Result result{};
  std::string text{};
  tools::Json json{};

  explicit Told(const std::string& keys, std::uint64_t seed = 1)
      : scenario{decode_support::good("version: 1\n" + keys)} {
    tools::Story story{scenario};
    const std::vector<core::RecordSink*> sinks{&records, &story};
    result = tools::with_waits(tools::with_times(tools::run_job))({&scenario, seed}, sinks).value();
    text = story.text(result, {}, "bellwether");
    json = tools::verdict_json(result);
  }
  [[nodiscard]] double figure(const char* name) const { return json["figures"][name].get<double>(); }
};

using Times = std::vector<std::pair<std::int64_t, std::int64_t>>;

// From the first `submit` that is open after an `ack`, to the next `ack`. REQUIRES: no node stops, none rejects.
Times gaps_between_acks(const std::vector<core::Record>& records) {
  Times gaps;
  std::set<core::EventId> open;
  Instant since;
  for (const core::Record& record : records) {
    if (record.kind == Kind::submit && open.empty()) since = record.at;
    if (record.kind == Kind::submit) open.insert(record.id);
    if (record.kind != Kind::ack) continue;
    if (record.at - since > Duration::s(1)) gaps.emplace_back(since.ns, record.at.ns);
    open.erase(record.id);
    since = record.at;
  }
  return gaps;
}

const std::string kThree = "nodes: 3\nworkload: [{submit: 5/s, clients: 0}]\n";

}  // namespace

TEST_CASE("stalls and the longest wait are those of the records") {
  const std::uint64_t seed = GENERATE(range(1U, 6U));
  const Told run{R"(nodes: 5
network: {loss: 3%}
workload: [{submit: 7/s, start: 3s, clients: 0}]
faults:
  - {at: 8s, isolate: leader, for: 6s}
  - {at: 22s, partition: [[n1, n2], [n3, n4], [n5]], for: 9s}
)",
                 seed};
  Times stalls;
  for (const tools::Stall& stall : run.result.waits->stalls) stalls.emplace_back(stall.from.ns, stall.to.ns);
  REQUIRE(stalls.size() >= 2);
  CHECK(stalls == gaps_between_acks(run.records.all));
  std::map<core::EventId, Instant> submitted;
  Duration longest;
  for (const core::Record& record : run.records.all) {
    if (record.kind == Kind::submit) submitted[record.id] = record.at;
    if (record.kind == Kind::ack) longest = std::max(longest, record.at - submitted.at(record.id));
  }
  CHECK(run.result.waits->longest.value().length == longest);
  CHECK(tests::count(run.text, "nothing was acknowledged for") == stalls.size());
}

TEST_CASE("what is delivered, a quorum has stored, also across losses of power") {
  const std::uint64_t seed = GENERATE(range(1U, 6U));
  const Told run{R"(nodes: 3
group: {snapshot_every: 0}
disk: {latency: 2ms..40ms}
workload: [{submit: 30/s}]
faults:
  - {at: 5s, isolate: leader, for: 5s}
  - {at: 20s, power_off: leader, for: 3s}
  - {at: 30s, power_off: all, for: 1s}
)",
                 seed};
  std::vector<std::vector<core::EventId>> logs(3);
  std::size_t replaced = 0, missing = 0;
  for (const core::Record& record : run.records.all) {
    if (record.kind == Kind::restart) logs[record.node].clear();
    if (record.kind == Kind::store) {
      std::vector<core::EventId>& log = logs[record.node];
      REQUIRE(record.seq <= log.size() + 1);
      replaced += log.size() + 1 - record.seq;
      log.resize(record.seq - 1);
      log.push_back(record.id);
    }
    const auto has_it = [&](const auto& log) { return log.size() >= record.seq && log[record.seq - 1] == record.id; };
    if (record.kind == Kind::deliver && std::ranges::count_if(logs, has_it) < 2) ++missing;
  }
  CHECK(missing == 0);
  CHECK(replaced > 0);
  CHECK(logs[0] == logs[1]);
  CHECK(logs[0] == logs[2]);
}

TEST_CASE("a calm run has no stall, and its first leader is no wait") {
  const Told run{kThree + "network: {loss: 0%}\n"};
  CHECK_FALSE(has(run.text, "unserved"));
  CHECK_FALSE(has(run.text, "unanswered"));
  CHECK(run.figure("first_leader_wait_ms") > 1000);
  CHECK(run.figure("ack_max_ms") < 100);
  CHECK(run.figure("delivery_max_ms") < 100);
}

TEST_CASE("a stall outlasts the failover while the only other voter catches up") {
  const Told run{R"(nodes: 3
duration: 120s
network: {bandwidth: 1Mbit}
workload: [{submit: 10/s, size: 4kB, from: n2, start: 2s}]
faults: [{at: 3s, crash: n1, for: 27s}, {at: 30s, power_off: n3}]
)"};
  CHECK(run.figure("failover_max_ms") < 3000);
  CHECK(run.figure("stall_max_ms") > 8000);
  CHECK(has(run.text, "  unserved "));
  CHECK(has(run.text, "while n1 caught up"));
}

TEST_CASE("events that still wait at the end are told with their excuse") {
  const Told loaded{"nodes: 3\nnetwork: {bandwidth: 1Mbit}\nworkload: [{submit: 50/s, size: 10kB}]\n"};
  CHECK(loaded.result.outcome.judgement.passed);
  CHECK(loaded.figure("unanswered") == loaded.figure("submitted") - loaded.figure("acknowledged"));
  CHECK(loaded.figure("wait_max_ms") > 30'000);
  CHECK(has(loaded.text, "excuses that as no_quorum: the load takes over a quarter of the bandwidth)"));

  const Told deaf{kThree + "messages: [{from: n3, to: n1, type: ORDER, nth: all, drop: true}]\n"};
  CHECK(has(deaf.text, "75 at n1, waiting for up to 58.9"));
  CHECK(has(deaf.text, "excuses that as lost_message: the scenario loses or delays messages"));
  CHECK(has(deaf.text, "to the end; only clients of n1 were waiting"));
  CHECK(deaf.json["clients"]["stalls"].size() == 1);
}

TEST_CASE("clients that no node accepts are a stall, too") {
  const Told run{kThree + "faults: [{at: 10s, crash: all, for: 10s}]\n"};
  CHECK(run.figure("turned_away") == Approx(50).margin(1));
  CHECK(run.figure("stall_max_ms") > 10'000);
  CHECK(run.figure("wait_max_ms") < 5000);
}

TEST_CASE("a node that serves nobody is told once, and the pauses of the others' clients are no stalls of note") {
  const Told run{
      "nodes: 3\nworkload: [{submit: 2/s, start: 2s, clients: 0}]\nfaults: [{at: 5s, isolate: n3, for: 20s}]\n"};
  CHECK(run.result.waits->stalls.size() == 1);
  CHECK(has(run.text, "; n3 served nobody for 19."));
  CHECK(run.json["clients"]["longest_node_stall"]["node"] == "n3");
}

TEST_CASE("the longest stall is listed beside others, even if only one node's clients have waited") {
  const auto at = [](std::int64_t ms) { return core::Instant{} + core::Duration::ms(ms); };
  tools::StallWatch watch{2, core::Duration::s(1)};
  watch.on_fault();
  watch.on_begin(0, at(0));
  watch.on_served(0, at(1'400));
  watch.on_begin(0, at(5'000));
  watch.on_begin(1, at(7'000));
  watch.on_served(1, at(7'001));  // from now on, only the client of node 0 waits
  watch.on_failed(0, at(10'000));
  watch.end(at(20'000));
  CHECK(watch.longest() == core::Duration::ms(2'999));
  REQUIRE(watch.long_ones().size() == 3);
  CHECK(watch.long_ones().back().length() == watch.longest());
}

TEST_CASE("a time without requests is no stall, even if a follower refuses before and after it") {
  const auto at = [](std::int64_t ms) { return core::Instant{} + core::Duration::ms(ms); };
  tools::StallWatch watch{2, core::Duration::s(1)};
  watch.on_fault();
  for (const std::int64_t begin : {10'000, 30'000}) {
    watch.on_begin(1, at(begin));
    watch.on_failed(1, at(begin + 1));
  }
  watch.on_begin(0, at(30'005));
  watch.on_served(0, at(30'006));
  CHECK(watch.longest() == core::Duration::ms(1));
}

TEST_CASE("an event stays unanswered if its node crashes, and returns by a snapshot") {
  const Told run{R"(nodes: 3
group: {snapshot_every: 20}
network: {loss: 0%}
workload: [{submit: 30/s, start: 2s, stop: 45s, clients: 0}]
faults: [{when: {kind: send, node: n1, type: SUBMIT, nth: 30}, crash: n1, for: 20s}]
)"};
  REQUIRE(run.result.outcome.count(Kind::snapshot) > 0);
  CHECK(run.figure("submitted") - run.figure("acknowledged") == 1);
  CHECK(has(run.text, "1 at n1, which crashed"));
}

TEST_CASE("the story and the summary give a failover the same length") {
  const Told run{kThree + "faults: [{at: 10s, isolate: leader, for: 10s}]\n"};
  const std::string length = sim::in_seconds(run.result.outcome.judgement.longest_failover);
  CHECK(has(run.text, "n2 leads epoch 2, " + length + " after n3 was isolated\n"));
  CHECK(has(run.text, "failover at most " + length));
}

TEST_CASE("a leader whose disk hangs is drawn so, and its replacement is a failover") {
  const Told run{kThree + "faults: [{at: 10s, disk: {node: n3, fault: hang}}]\n"};
  CHECK(run.figure("failovers") == 1);
  CHECK(has(run.text, "▇≈≈≈"));
  CHECK(has(run.text, "after the disk of n3 began to hang"));
  CHECK(has(run.text, "at n3, waiting for up to 50.000 s for a disk that is slow or hangs"));
}

TEST_CASE("progress is barely tested by its events, not by the time that they waited") {
  const auto status_of = [](const Told& run) {
    return std::ranges::find(run.result.outcome.judgement.rules, "progress", &sim::RuleAccount::name)->status();
  };
  const Told quick{kThree + "network: {latency: 500us, loss: 0%}\nfaults: [{at: 20s, power_off: leader, for: 10s}]\n"};
  CHECK(status_of(quick) == sim::RuleAccount::Status::held);
  const Told split{kThree + "faults: [{at: 3s, partition: [[n1], [n2], [n3]]}]\n"};
  CHECK(status_of(split) == sim::RuleAccount::Status::barely_tested);
}

TEST_CASE("a size may have a unit") {
  const auto size_of = [](const std::string& text) {
    return decode_support::good("version: 1\nnodes: 3\nworkload: [{submit: 1/s, size: " + text + "}]").workload[0].size;
  };
  CHECK(size_of("10kB") == 10'000);
  CHECK(size_of("1.5 KiB") == 1536);
  CHECK(size_of("0x10") == 16);
  decode_support::wrong("workload: [{submit: 1/s, size: 2MB}]",
                        "3:32: size: 2000000 is out of range; it must be from 0 to 1048576");
  decode_support::wrong("workload: [{submit: 1/s, size: 10k}]",
                        "3:32: size: unknown unit 'k' in '10k'; units: B kB KiB MB MiB");
}

TEST_CASE("the summary has the median and the p99, and names each node that served nobody for long") {
  const Told told{
      "duration: 40s\nnodes: 5\nworkload: [{submit: 50/s, start: 3s, stop: 30s, clients: 0}]\n"
      "faults: [{at: 6s, pause: n1, for: 12s}, {at: 7s, pause: n2, for: 8s}, {at: 20s, pause: n3, for: 8s}]"};
  CHECK(has(told.text, "median "));
  CHECK(has(told.text, ", p99 "));
  CHECK(has(told.text, "n1 served nobody for 12."));
  CHECK(has(told.text, "n2 and n3 served nobody for up to 8."));
  CHECK(told.json["clients"]["node_stalls"].size() == 3);
}

TEST_CASE("a wait counts from when the request was due") {
  const Told told{
      "duration: 25s\nnodes: 3\nnetwork: {latency: 100us, loss: 0%}\n"
      "workload: [{submit: 30/s, start: 3s, stop: 19s}]\nfaults: [{at: 6s, partition: n1 | n2 n3, for: 5s}]"};
  CHECK(told.figure("ack_p99_ms") == Approx(4'900).margin(400));
  CHECK(has(told.text, "481 submitted, 481 acknowledged\n"));
}
