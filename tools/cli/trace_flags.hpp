// The flags that select a part of a trace.
#pragma once

#include "tools/cli/base/flags.hpp"
#include "tools/runs/trace/read/selection.hpp"

namespace tools {

// `until` is what the flag for the end is called. REQUIRES: `wanted` outlives `command`.
inline void add_selection_flags(CLI::App& command, Wanted& wanted, const char* until) {
  command.add_option("--from", wanted.from, "Only records from this time on, as in 2s or 1500ms")->type_name("TIME");
  command.add_option(until, wanted.until, "Only records before this time")->type_name("TIME");
  command.add_option("--nodes", wanted.nodes, "Only records of these nodes")->type_name("A,B");
}

}  // namespace tools
