// `maelstrom test`: a test by Maelstrom's flags, as a scenario.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace tools {

// What the flags say, with Maelstrom's defaults.
struct MaelstromFlags {
  std::string workload = "lin-kv", program;
  std::vector<std::string> arguments;  // of the program
  std::uint64_t node_count = 0;        // their names are n0, n1, ...; 0: `nodes` has them
  std::vector<std::string> nodes;      // none: n1 to n5
  core::Duration time_limit = core::Duration::s(60);
  double rate = 5;                         // operations a second; 0: none
  std::string concurrency = "1n";          // clients: "10", or "2n" for two for each node
  core::Duration latency{};                // between nodes
  std::string latency_shape = "constant";  // constant, uniform, exponential
  std::string topology = "grid";
  std::string nemeses;  // of kNemeses, with commas between them
  core::Duration nemesis_interval =
      core::Duration::s(10);  // mean time from a fault to its end, and from there to the next
  double availability = 0;    // the part of the operations that must succeed, from 0 to 1
  std::string consistency_model = "strict-serializable";
  std::uint64_t key_count = 10, max_txn_length = 4, max_writes_per_key = 16;
};

// Its programs are not attached yet. Throws BadInput if the flags make no sense together.
sim::Scenario scenario_of(const MaelstromFlags& flags, std::uint64_t seed);

}  // namespace tools
