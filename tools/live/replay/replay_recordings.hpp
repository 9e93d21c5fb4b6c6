// `replay`: runs recorded live nodes again and compares, then their group in the simulator.
#pragma once

#include <string>
#include <vector>

#include "tools/base/exit_code.hpp"

namespace tools {

struct ReplayOptions {
  std::vector<std::string> recordings;  // one folder, or files
  std::string out;                      // the file for the scenario; "": replay.yaml in the folder
  bool node_only = false;               // the group is not replayed
  bool json = false;
  std::string program;  // as it was called, for the command that repeats a run
};

ExitCode replay(const ReplayOptions& options);

}  // namespace tools
