// What a member tells about itself when it is asked for its status, and what it logs and prints.
#pragma once

#include <string>

#include "net/discovery/membership.hpp"
#include "net/member/history_copier.hpp"
#include "net/member/node_runtime.hpp"

namespace tools {

// Adds the member's part of the answer to STATUS (net/api/client_api.hpp).
void add_member_status(const NodeRuntime& runtime, const net::Membership& membership, core::Instant now,
                       net::Json& status);
void add_history_status(const DeliveredEvents& delivered, const HistoryCopier& copier, net::Json& status);

// A text for a record that people want to know of; else empty.
std::string log_text(const core::Config& config, core::Member self, const core::Record& record);
// Logs that text; throttled if a peer can cause it again and again.
void log_record(const core::Config& config, core::Member self, const core::Record& record, const Log& log,
                ThrottledLog& throttled_log);
// A delivered event as a line of JSON.
std::string line_for(const core::Config& config, const core::Record& delivery);

}  // namespace tools
