// `--store DIR`: what each run of programs leaves behind, laid out as in Maelstrom's `store/`.
//
//   DIR/SCENARIO/SEED/node-logs/n0.log   what the node wrote to stderr
//                     history.json       for `bellwether history` and elle-cli
//                     history.txt        the same for people
//   DIR/latest                           a link to the run that ended last
#pragma once

#include <string>

#include "sim/history/operation.hpp"
#include "sim/process/program_output.hpp"
#include "sim/scenario/scenario.hpp"

namespace tools {

struct StoredRun {
  const sim::Scenario& scenario;
  std::uint64_t seed;
  const History& history;
  const ProgramOutput& output;
};

// Both throw BadInput.
void make_store(const std::string& store);
void write_store(const std::string& store, const StoredRun& run);

}  // namespace tools
