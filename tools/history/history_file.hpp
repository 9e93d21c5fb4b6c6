// A history from any source, as the checkers need it. The order of the entries is the order of time; their `time` is
// only for people. Entries of the process "nemesis" are left out.
#pragma once

#include <string>
#include <vector>

#include "sim/history/check.hpp"

namespace tools {

struct HistoryFile {
  History history;     // Operation::msg_id is the number of its first entry, from 0
  HistoryRules rules;  // with the names of the processes
};

// REQUIRES: the workload is one of Maelstrom's. Throws BadInput.
HistoryFile read_history(const std::string& path, const std::string& workload);

}  // namespace tools
