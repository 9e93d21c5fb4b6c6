// Where a page says that clients wait and move, in runs whose clients are known to do so.
#include "tools/runs/report/waiting_clients.hpp"

#include <array>
#include <catch2/catch.hpp>
#include <string>
#include <vector>

#include "tests/sim/decode_support.hpp"
#include "tools/runs/jobs/campaign.hpp"
#include "tools/runs/report/waiting_text.hpp"

namespace {

using Texts = std::vector<std::string>;

// Three nodes, which n3 leads. A client leaves a node in trouble after 5 s, and needs three hops of 1 ms to move.
Texts waits_in(const std::string& keys) {
  const sim::Scenario scenario =
      decode_support::good("version: 1\nnodes: 3\nduration: 50s\nnetwork: {latency: 1ms, loss: 0%}\n" + keys);
  sim::RunFacts facts{scenario};
  tools::WaitingClients clients{facts};
  const std::array<core::RecordSink*, 2> sinks{&facts, &clients};
  REQUIRE(tools::run_job({&scenario, 1}, sinks));
  Texts texts;
  for (const tools::Waiting& waiting : clients.all())
    texts.push_back(tools::waiting_text(waiting, sim::Names{scenario.group}));
  return texts;
}

const std::string kOneClient = "workload: [{submit: 1/s, from: n1, start: 3s, stop: 30s}]\n";

}  // namespace

TEST_CASE("no wait is told of a calm run, of the first election, or of a load without clients") {
  CHECK(waits_in("workload: [{submit: 40/s, clients: 60}]").empty());
  CHECK(waits_in("workload: [{submit: 20/s, clients: 0}]\nfaults: [{at: 10s, isolate: n1, for: 10s}]").empty());
}

TEST_CASE("a client waits at a node that is cut off or paused, and moves on") {
  CHECK(waits_in(kOneClient + "faults: [{at: 9.5s, isolate: n1, for: 10s}]") ==
        Texts{"Client c1 waits 1.803 s at n1, then moves to n2."});
  CHECK(waits_in(kOneClient + "faults: [{at: 9.5s, pause: n1, for: 10s}]") ==
        Texts{"Client c1 waits 0.753 s at n1, then moves to n2."});
}

TEST_CASE("a node that wakes and accepts an old copy does not get its client back") {
  const Texts waits =
      waits_in(kOneClient + "faults: [{at: 9.5s, pause: n1, for: 6.5s}, {at: 14.9s, pause: n3, for: 1.5s}]");
  CHECK(waits == Texts{"Client c1 waits 0.753 s at n1, then moves to n2.",
                       "Client c1 waits 1.404 s at n2, then gets an answer there."});
}

TEST_CASE("waits that overlap at a node are told together") {
  CHECK(waits_in("workload: [{submit: 50/s, from: n1, clients: 50, start: 3s, stop: 30s}]\n"
                 "faults: [{at: 9.999s, isolate: n1, for: 10s}]") ==
        Texts{"50 clients wait at n1 between 10.000 s and 12.463 s, each up to 2.403 s: 50 move to n2."});
}

TEST_CASE("a client that finds no node gives up, or still waits at the end") {
  const Texts waits = waits_in(kOneClient + "faults: [{at: 9.5s, crash: all}]\nexpect: {settle: 1s}");
  CHECK(waits ==
        Texts{"Client c1 waits 14.250 s at n1, then gives up.", "Client c2 waits 15.050 s at n1, then gives up."});
  CHECK(waits_in(
            "workload: [{submit: 1/s, from: n1, start: 3s, stop: 50s}]\nfaults: [{at: 46.5s, partition: n1 | n2 n3}]")
            .at(0)
            .ends_with(" at n1, and still waits when the run ends."));
}
