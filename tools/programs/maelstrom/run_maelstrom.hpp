// `maelstrom test`: tests a program of others by Maelstrom's protocol, in virtual time. It makes a scenario of
// Maelstrom's flags and gives that to `run`.
#pragma once

#include <cstdint>
#include <string>

#include "tools/base/exit_code.hpp"
#include "tools/programs/maelstrom/maelstrom_test.hpp"
#include "tools/runs/jobs/run_options.hpp"

namespace tools {

struct MaelstromOptions {
  MaelstromFlags test;
  SeedRange seeds;
  std::uint64_t test_count = 1;
  RunOptions run;
  std::string trace;  // of the last run
  bool log_stderr = false, log_sent = false, log_received = false;

  [[nodiscard]] bool logs() const { return log_stderr || log_sent || log_received; }
};

ExitCode run_maelstrom(const MaelstromOptions& options);

}  // namespace tools
