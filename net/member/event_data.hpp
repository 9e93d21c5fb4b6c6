// What consumers get of an event beside its fields.
#pragma once

#include "core/event/event.hpp"
#include "core/group/config.hpp"
#include "core/json/json.hpp"

namespace tools {

// The payload of an event of dispatch or of the key-value store. Null for all others, and if the payload is not valid.
net::Json event_data(const core::Config& config, const core::Event& event);

// Of an event in an answer to TAIL. With it, a consumer tells whether a node has the event that it has read last.
std::string checksum_of_event(const net::Json& event);

}  // namespace tools
