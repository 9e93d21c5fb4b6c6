// The requests of the client API that become events: SUBMIT_EVENT, KV_PUT, KV_GET and KV_CAS.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/apps/key_value/operation.hpp"
#include "core/group/config.hpp"
#include "core/json/json.hpp"

namespace net {

struct EventRequest {
  core::Submission event{{}, "message", ""};
  bool chain = false;
  bool may_skip = false;    // after a final refusal, its client does not come back to this number
  std::string id = "null";  // the client's `request`, as JSON
  std::optional<core::KeyValueOperation::Kind> operation{};  // of a KV request
};

bool is_event_request(std::string_view type);
// `trusted`: the client has the group's key. Throws BadValue. REQUIRES: its type is one of these.
EventRequest read_event_request(const Json& request, const core::Config& config, bool trusted);
// The same, but much faster, for a SUBMIT_EVENT in its usual form that any client may send. Nothing for all other
// lines.
std::optional<EventRequest> read_plain_request(std::string_view line, std::string_view group);

}  // namespace net
