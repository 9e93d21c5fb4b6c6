// What clients have seen of the programs that a run has tested: how operations ended, how long they took, and what the
// programs have sent each other.
#pragma once

#include <string>

#include "sim/base/text/json.hpp"
#include "sim/run/world/replay.hpp"
#include "tools/base/style.hpp"

namespace tools {

// A line for each kind of figure, indented by two blanks.
std::string program_stats_text(const sim::Outcome& outcome);
// What could not be repeated or simulated, in the same form.
std::string program_warnings_text(const sim::Outcome& outcome, const Style& style);
// {"operations": {...}, "messages", "messages_per_operation", "answer_ms", "visible_ms"}
Json program_stats_json(const sim::Outcome& outcome);

}  // namespace tools
