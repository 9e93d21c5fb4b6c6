// What a test in the manner of Maelstrom does: which operations clients make, how often and for how long.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/scenario/request_rates.hpp"

namespace tools {

// A request that is made once.
struct PlannedRequest {
  core::Member node = core::kNobody;
  core::Instant at;  // or later, as soon as a client of the node is free
  std::string body;  // a JSON object
  std::optional<sim::AskedRole> role{};  // the node that has it at `at` takes the place of `node`
  std::string event{};                   // that it submits, by its name in the plan
  std::vector<std::string> causes{};     // likewise
};

constexpr core::Duration kUsualTimeToSpread = core::Duration::s(10);  // as in Maelstrom

struct TestPlan {
  std::string workload = "broadcast";  // one of sim::workload_names()
  // Mean time between two operations, all clients together; > 0. Duration::forever(): no operations.
  core::Duration interval = core::Duration::ms(200);
  core::Duration start{};                             // since the start of the run: no operation comes before
  core::Duration time_limit = core::Duration::s(10);  // since the start of the run; later operations are final reads
  core::Duration recovery = core::Duration::s(10);    // between the time limit and the final reads
  std::uint32_t concurrency = 1;                      // clients; client i uses node i modulo the number of nodes
  core::Duration latency{};                           // mean, between nodes; services and timeouts depend on it
  std::string topology = "grid";                      // for broadcast: one of sim::format::kTopologies
  std::vector<std::string> node_names;                // by member: n0, n1, ...
  std::vector<PlannedRequest> requests{};             // by time; if there are any, clients make no random ones

  // Transactions and logs.
  std::uint32_t key_count = 10;           // keys in use at a time, > 0
  std::uint32_t max_txn_length = 4;       // micro-operations, > 0
  std::uint32_t max_writes_per_key = 16;  // then a new key replaces it, > 0

  std::uint32_t burst = 1;          // so many requests at most reach a node together
  bool each_type_succeeds = false;  // as in Maelstrom, where even true refusals do not count
  bool keeps_answers = false;       // the history has them as they came, however long: see packed_elements.hpp
  bool lacks_cas = false;           // lin-kv: the adapter has no command for it
  // A new client takes the place of one that still waits when its node restarts, or when the final reads begin.
  bool fresh_clients = false;
  std::vector<sim::RateChange> rate_at{};
  bool until_answered = false;  // see the key of that name
  core::Duration stop_writes = core::Duration::forever();  // likewise
  std::optional<core::Duration> overtime{};                // likewise
  std::uint32_t chain = 1;                                 // likewise

  // What makes the plan unusable, as a sentence; empty: nothing.
  [[nodiscard]] std::string problem() const;
  [[nodiscard]] bool has_final_reads() const;
  [[nodiscard]] bool judges_order() const;  // of the events that programs deliver
  [[nodiscard]] core::Duration request_timeout() const;
  // How long the nodes may take, after the last fault and write, until final reads show everything.
  [[nodiscard]] core::Duration time_to_spread() const { return overtime.value_or(kUsualTimeToSpread); }
  // Instants since the start of the run.
  [[nodiscard]] core::Instant last_operation() const { return core::Instant{} + time_limit; }
  [[nodiscard]] core::Instant first_final_read() const { return last_operation() + recovery; }
  [[nodiscard]] core::Instant last_final_read() const { return first_final_read() + core::Duration::s(10); }
  // How long a run takes at most until each operation has an answer or has timed out.
  [[nodiscard]] core::Duration run_length() const;
};

}  // namespace tools
