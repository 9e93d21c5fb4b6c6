// The messages that logs and diagrams count as heartbeats, and hide.
#pragma once

#include "core/message/type.hpp"

namespace tools {

constexpr bool counts_as_heartbeat(core::MessageType type) {
  using enum core::MessageType;
  return type == heartbeat || type == probe || type == probe_ack;
}

}  // namespace tools
