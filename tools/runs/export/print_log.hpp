// `logs`: prints a trace as text.
#pragma once

#include <set>
#include <string>

#include "tools/base/exit_code.hpp"
#include "tools/runs/trace/read/selection.hpp"

namespace tools {

struct LogsOptions {
  std::string trace;
  Wanted wanted;
  std::set<core::Kind> kinds;  // empty: all
  bool columns = false;        // one for each node
  bool heartbeats = false;     // they are shown
  std::size_t width = 0;       // in columns; 0: the terminal's
};

ExitCode print_log(const LogsOptions& options);

}  // namespace tools
