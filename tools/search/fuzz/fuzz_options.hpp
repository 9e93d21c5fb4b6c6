// What `fuzz` is asked to do.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"

namespace tools {

struct FuzzOptions {
  std::string file;                    // is varied; "": every scenario is drawn from scratch
  std::optional<std::uint64_t> runs;   // all shards together; neither this nor `time`: 1000, of programs 100
  std::optional<core::Duration> time;  // real time: no run begins later
  std::uint64_t seed = 1;              // of the first run; the others count up
  std::string shard;                   // "3/8": the third of eight parts; "*/8", "": as the environment says
  std::string out = "fuzz-out";        // folder for the results, made when needed
  std::string merge;                   // a folder with the results of shards: they are merged, nothing is run; "": no
  std::uint64_t keep = 1;              // failing runs of each signature that become files
  bool json = false;
  bool first = false;       // the first run that fails ends the campaign
  bool learn = false;       // see learner.hpp
  bool as_drawn = false;    // failing scenarios are not shrunk
  unsigned threads = 0;     // 0: one for each core
  std::string program;      // as it was called, for the command that repeats a run
  std::string tested;       // a command line: random tests of this program, or it replaces that of the file; "": none
  std::string workload;     // without a file: what its clients do; "": broadcast
  std::string models;       // without a file: what its transactions promise; "": the default
  std::size_t nodes = 0;    // without a file: how many; 0: drawn for each run
  bool crashes = false;     // programs or servers crash, too
  bool power_loss = false;  // likewise, and they lose what they have not synced
  bool shuffle = false;     // the faults of the file are operations: see sim::shuffle()
  std::vector<std::string> overrides{};  // of the file, by --set
  std::string faults{};                  // the kinds to draw, with commas; "": see sim::kinds_allowed_by()
  bool fresh_starts = false;             // see sim::Shortcuts::shared_starts
  bool details = false;
  std::string junit{};  // the file for the results as JUnit XML; "": none
};

}  // namespace tools
