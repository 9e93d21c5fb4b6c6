// What a member tells about itself when it is asked for its status, and what it logs and prints.
#pragma once

#include <string>

#include "net/city/lamps.hpp"
#include "net/discovery/membership.hpp"
#include "net/member/node_runtime.hpp"

namespace tools {

// Adds the member's part of the answer to STATUS (net/api/client_api.hpp).
void add_member_status(const NodeRuntime& runtime, const net::Membership& membership, core::Instant now,
                       net::Json& status);
// The lamps of the member, as JSON.
net::Json lamps_json(const std::vector<net::ShownLamp>& lamps, const core::LightsPlan& plan);

// A text for a record that people want to know of; else empty.
std::string log_text(const core::Config& config, core::Member self, const core::Record& record);
// A delivered event as a line of JSON.
std::string line_for(const core::Config& config, const core::Record& delivery);

}  // namespace tools
