// Programs choose the types of their messages, so only a run can show that a scenario has misspelt one.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "sim/scenario/scenario.hpp"

namespace sim {

using SentCounts = std::map<std::string, std::uint64_t, std::less<>>;  // by type of message

bool has_own_message_types(const Scenario& scenario);

// A sentence, if no such message was sent but one of a nearly equal type; else "". A type that the file names too, as
// `ack` beside `nack`, is not what was meant.
std::string misspelling_of(const std::string& type, const SentCounts& sent, const Scenario& scenario);

}  // namespace sim
