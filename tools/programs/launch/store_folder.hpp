// `--store DIR`: what each run of programs leaves behind, laid out as in Maelstrom's `store/`.
//
//   DIR/SCENARIO/SEED/node-logs/n0.log   what the node wrote to stderr
//                     run.log            the lines of all nodes, with their virtual times
//                     nodes/n0/          its directory
//                     outside/n0/        what the node wrote elsewhere, as in /var/lib
//                     history.json       for `bellwether history` and elle-cli
//                     history.txt        the same for people
//   DIR/SCENARIO/SEED.earlier            an earlier run with this name and seed, if it differs
//   DIR/latest                           a link to the run that began last
#pragma once

#include <mutex>
#include <string>

#include "sim/judge/operations/operation.hpp"
#include "sim/programs/computer/computers.hpp"
#include "sim/scenario/scenario.hpp"

namespace tools {

void make_store(const std::string& store);  // throws BadInput

// All functions throw BadInput.
class StoredRun {
 public:
  // REQUIRES: the scenario outlives this.
  StoredRun(const std::string& store, const sim::Scenario& scenario, std::uint64_t seed);
  ~StoredRun();
  StoredRun(const StoredRun&) = delete;
  StoredRun& operator=(const StoredRun&) = delete;

  void add_line(core::Member node, core::Instant at, const std::string& text) const;  // it is written at once
  void write_history(const History& history) const;
  void copy_files(Computers& computers) const;

 private:
  const core::Config& group_;
  std::filesystem::path folder_;
  std::filesystem::path earlier_;      // to which an earlier run has moved; empty: there was none
  std::unique_lock<std::mutex> lock_;  // two runs may have the same name and seed
};

}  // namespace tools
