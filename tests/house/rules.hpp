// The house rules. Each takes what it judges and returns complaints, "path:line: what is wrong and what to do".
#pragma once

#include "tests/house/tree.hpp"

namespace house {

using Complaints = std::vector<std::string>;

// tools -> {sim, net} -> core -> standard library; yaml-cpp only where scenarios are decoded. Public
// headers include only each other and the standard library.
Complaints include_direction(const SourceFile& file);

// Each source below sim/ and tools/ is in one of their parts, and includes only that and the parts before it.
Complaints order_of_parts(const SourceFile& file);

// No directory includes itself by way of others. Nor does one with all that is below it, such as sim/scenario.
Complaints include_cycles(const std::vector<SourceFile>& files);

// What makes a run depend on the machine, the clock or the library is not written in core and sim. The
// exceptions are the directories of sim/kernel and sim/programs that run real processes.
Complaints banned_names(const SourceFile& file);

// Lines have at most 120 characters and no tabs; headers are included once.
Complaints layout(const SourceFile& file);

// Each page that a message or comment names exists: from the root, in the manual, or beside the file.
Complaints dead_links(const SourceFile& file);

// Few things lie at the root, and only the entry points at the top of tools/.
Complaints top_level_names(const std::vector<std::string>& names);
Complaints files_in_tools(const std::vector<std::string>& names);

// The output of `nm -C --undefined-only` of core's library names no clock, socket, thread, file or random device.
Complaints foreign_symbols(const std::string& nm_output);

}  // namespace house
