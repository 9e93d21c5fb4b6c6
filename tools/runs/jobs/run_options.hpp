// What `run` and `live` are asked to do.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/base/mode.hpp"
#include "tools/base/seed_range.hpp"

namespace tools {

struct RunOptions {
  Mode mode = Mode::sim;
  std::vector<std::string> files;
  std::vector<std::string> overrides;  // "PATH=VALUE"
  std::optional<std::uint64_t> seed;   // beats the file's
  std::optional<SeedRange> seeds;
  std::string trace;   // the file for it; "": none
  std::string report;  // likewise, as a page
  std::string junit;   // the file for all results as JUnit XML; "": none
  std::string csv;     // likewise, as CSV
  bool json = false;
  unsigned threads = 0;    // 0: one for each core
  std::string program;     // as it was called, for the command that repeats a run
  std::string tested;      // run: a command line in place of the scenarios' `program`; "": none
  std::string store;       // run: the folder for the logs and histories of programs; "": none
  std::string calls;       // run: the node whose system calls are printed; "": none
  bool twice = false;      // run: each job is repeated, and must be the same
  std::string front;       // maelstrom test: its arguments, without seeds and outputs; they repeat a run
  bool json_wire = false;  // live: members send each other JSON
  std::string keep;        // live: the folder for the data of the nodes; "": kept only after a failure
  bool details = false;
};

}  // namespace tools
