// Checks the form of answers: `malformed-answer`. As in Maelstrom, an answer has exactly the fields that the protocol
// names, and perhaps a `msg_id`. Of an error only `code` is checked.
#pragma once

#include <string>
#include <vector>

#include "sim/judge/histories/contradictions.hpp"

namespace tools {

// Returns the operations whose answer is malformed, ascending.
std::vector<std::size_t> check_answers(const std::string& workload, const History& history, Contradictions& found);

}  // namespace tools
