// A history from any source, as the checkers need it. The order of the entries is the order of time; their `time` is
// only for people. Entries of the process "nemesis" are left out.
#pragma once

#include <string>
#include <vector>

#include "sim/judge/histories/check.hpp"

namespace tools {

struct HistoryFile {
  History history;     // Operation::msg_id is the number of its first entry, from 0
  HistoryRules rules;  // with the names of the processes
};

// Which reads must show all that was known before them, beside those that the file marks.
enum class FinalReads : std::uint8_t {
  after_all_updates,  // if it marks none: the last one of each process, if it began after all else had ended
  last_of_all,        // the answered one that began last
};

// REQUIRES: is_workload(workload). Throws BadInput.
HistoryFile read_history(const std::string& path, const std::string& workload,
                         FinalReads final_reads = FinalReads::after_all_updates);

}  // namespace tools
