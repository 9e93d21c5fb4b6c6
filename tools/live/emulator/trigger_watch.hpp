// Tells a node of a live run which of its records may trigger a `when` fault without `plus`. The run decides.
#pragma once

#include <map>

#include "sim/scenario/scenario.hpp"
#include "tools/live/emulator/shared_memory_log.hpp"

namespace tools {

class TriggerWatch {
 public:
  // REQUIRES: the log outlives it.
  TriggerWatch(const sim::Scenario& scenario, SharedMemoryLog& log);

  [[nodiscard]] bool empty() const { return triggers_.empty(); }
  // Counts the record. True: it may be the nth. REQUIRES: it has its time, and end_record() is still to come.
  bool count(const core::Record& record);

 private:
  SharedMemoryLog& log_;
  std::size_t members_;
  std::map<std::size_t, sim::When> triggers_;  // by fault
};

}  // namespace tools
