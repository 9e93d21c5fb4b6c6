// What makes a stale message harmless: a message that belongs to an epoch counts only if the node is in that epoch.
// Which epoch each type of message must name is asked here and nowhere else. The rules behind the gate need not check
// it again.
#pragma once

#include "core/elect/epoch_state.hpp"
#include "core/message/message.hpp"

namespace core {

// True if the message counts for a node in this state and role.
bool passes_gate(MessageType type, Member from, Epoch epoch, const EpochState& epochs, Role role);

// The epoch that a message belongs to; 0 for messages that belong to none.
Epoch epoch_of(const auto& body) {
  if constexpr (requires { body.epoch; })
    return body.epoch;
  else
    return 0;
}

// The highest epoch that its sender knows to be promised.
Epoch highest_epoch_in(const auto&) {
  return 0;
}
inline Epoch highest_epoch_in(const Heartbeat& m) {
  return std::max(m.promised, m.epoch);
}
inline Epoch highest_epoch_in(const Claim& m) {
  return m.epoch;
}
inline Epoch highest_epoch_in(const Refuse& m) {
  return m.promised;
}

}  // namespace core
