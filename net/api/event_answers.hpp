// The answers to requests that become events, as lines. `id`: the client's `request`, as JSON.
#pragma once

#include "net/api/event_request.hpp"

namespace net {

struct Acknowledgement {
  std::string event;
  core::Seq seq = 0;  // 0: this node got a snapshot instead
  std::optional<std::string> result{};
  bool result_known = true;
};

// `operation`: of a KV request, whose result is spelled out.
std::string ack_line(std::string_view id, const Acknowledgement& ack,
                     std::optional<core::KeyValueOperation::Kind> operation);
// Any other answer. REQUIRES: it is an object with a field.
std::string answer_line(std::string_view id, const Json& answer);

}  // namespace net
