// The tables of the format: the item of `workload` that tests programs.
#pragma once

#include <array>

#include "sim/scenario/format.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/scenario/workloads.hpp"

namespace sim::format {

using Names = std::string_view;
inline constexpr std::array<Names, 7> kTopologies{"grid", "line", "total", "tree", "tree2", "tree3", "tree4"};
inline constexpr std::array<Names, 18> kConsistencyModels{"read-uncommitted",
                                                          "read-committed",
                                                          "snapshot-isolation",
                                                          "serializable",
                                                          "strict-serializable",
                                                          "monotonic-atomic-view",
                                                          "cursor-stability",
                                                          "read-atomic",
                                                          "update-atomic",
                                                          "repeatable-read",
                                                          "strong-session-read-uncommitted",
                                                          "strong-session-read-committed",
                                                          "strong-session-snapshot-isolation",
                                                          "strong-session-serializable",
                                                          "strong-read-uncommitted",
                                                          "strong-read-committed",
                                                          "strong-snapshot-isolation",
                                                          "strong-serializable"};
inline constexpr std::array kTotal{Word{"total", true}};
inline constexpr std::array kAskedRoles{Word{"leader", AskedRole::leader}, Word{"follower", AskedRole::follower},
                                        Word{"struck", AskedRole::struck}};

inline constexpr auto test_keys = [](auto&& load, auto&& key) {
  constexpr Whole some{1, 1'000'000};
  key("test", load.test, OneOf{workload_names()},
      About{"Clients test the programs that the nodes run. The tests are Maelstrom's, total-order, causal-order, mutex "
            "and bank."}
          .always());
  key("rate", load.interval, kRate, {"Operations of all clients together.", "10/s"});
  key("rate_at", load.rate_at, RateTimes{}, {"Another rate from each of these times on.", "{5s: 200/s, 8s: 1/s}"});
  key("start", load.start, WithinRun{}, {"When clients begin.", "2s"});
  key("stop", load.stop, WithinRun{},
      {"When they make their last request. After that the nodes have up to 10 s to recover; then the clients read once "
       "more what should be there.",
       "50s", "duration - settle, or later if the faults last longer or the run is short"});
  key("stop_writes", load.stop_writes, WithinRun{},
      {"For tests with final reads or deliveries: from then until `stop`, the clients only read, if their test has "
       "reads. So no later write can repair a loss.",
       "12s", "stop"});
  key("until_answered", load.until_answered, Truth{},
      About{"One successful operation of any type satisfies `nothing-answered`."}.sparse());
  key("concurrency", load.concurrency, Whole{1, 10'000},
      {"How many clients; each has one request at a time.", "10", "one for each node"});
  key("burst", load.burst, Whole{1, 10'000},
      {"Up to so many requests reach one node at the same instant, if it has as many free clients. The rate stays.",
       "4"});
  key("chain", load.chain, Whole{1, 1'000},
      About{"For total-order and causal-order: so many events go to running nodes, 2 ms apart, and each depends on the "
            "one before. So an event can overtake its cause.",
            "3"}
          .sparse());
  key("topology", load.topology, OneOf{kTopologies}, {"For broadcast: which nodes are said to be neighbours."});
  key("availability", load.total_availability, kTotal, {"Each operation must succeed, whatever the faults."});
  key("consistency_models", load.consistency_model, SomeOf{kConsistencyModels},
      {"What transactions promise, by Elle's names.", "serializable"});
  key("key_count", load.key_count, some, {"For transactions and kafka: keys in use at a time."});
  key("max_txn_length", load.max_txn_length, Whole{1, 1'000}, {"The most operations of a transaction."});
  key("max_writes_per_key", load.max_writes_per_key, some, {"So many writes to a key; then a new one replaces it."});
};

void date_key(auto&& date, auto&& key) {
  key("date", date, Text{},
      {"For programs and servers: the date at 0 s, in UTC. It is 2023-11-14T22:13:20 if left out.", "2027-01-01"});
}

void program_seed_key(auto&& seed, auto&& key) {
  key("program_seed", seed, Whole{},
      {"The seed of the random numbers that programs draw, or the `setup` of servers, in place of the run's. With 0 "
       "there is none.",
       "7"});
}

inline constexpr auto thread_keys = [](auto&& threads, auto&& key) {
  key("switch", threads.share_ppm, kShare,
      {"The share of system calls and clock reads at which a thread is held back. With 0%, each runs until it waits.",
       "0%, 20%"});
  key("stall", threads.stall, Span{Duration::us(1), Duration::s(10)}, {"How long it is held back at most.", "10ms"});
  key("node", threads.node, OneNode{}, {"Only this node switches threads.", "n1", "all nodes"});
  key("from", threads.from, Span{Duration{}}, {"No switch comes earlier.", "2s"});
  key("until", threads.until, Span{}, {"No switch comes later.", "3s", "the end of the run"});
};

// A single request.
inline constexpr auto request_keys = [](auto&& event, auto&& key) {
  key("request", event.request, Body{},
      {"A client sends this request once, as soon as one of the node's clients is free. A test that has such items "
       "makes no random requests besides.",
       "{type: broadcast, message: 1}"});
  key("to", event, AskedNode{},
      {.text = "The node that is asked: a name; `leader`; `struck`, the last node that a fault has singled out; or "
               "`follower`, the first running node that is neither. If no node has the role, the first is asked.",
       .examples = "n1",
       .needed = true});
  key("at", event.at, WithinRun{}, {.text = "When it is sent.", .examples = "5s", .needed = true});
};

}  // namespace sim::format
