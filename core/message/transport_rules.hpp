// How a member uses UDP and TCP: which messages are datagrams, and when a connection counts as broken. The live member
// and the simulator's `transport: tcp` both follow this.
#pragma once

#include <utility>

#include "core/message/message.hpp"

namespace core {

constexpr Duration kUserTimeout = Duration::s(5);        // a connection that gets nothing through for so long breaks
constexpr Duration kKeepaliveInterval = Duration::s(1);  // of an idle connection

// For the messages of one process to one peer, in the order of sending.
class DatagramRule {
 public:
  // Heartbeats are datagrams, and so are the probes that measure loss, with their answers.
  // But a leader that has lost its quorum says so once on the connection: if only its
  // datagrams are lost, the others still hear it there, and would wait for its ANSWER.
  bool is_datagram(const Message& message) {
    if (const auto* probe = std::get_if<Probe>(&message.body))
      return probe->padding.empty() && probe->sent != Instant::never();
    if (const auto* ack = std::get_if<ProbeAck>(&message.body)) return ack->bytes == 0 && ack->sent != Instant::never();
    const auto* const heartbeat = std::get_if<Heartbeat>(&message.body);
    if (heartbeat == nullptr) return false;
    const Epoch told = std::exchange(told_closed_, heartbeat->closed_epoch);
    return heartbeat->sees_quorum || heartbeat->closed_epoch <= told;
  }

 private:
  Epoch told_closed_ = 0;  // in the last heartbeat
};

}  // namespace core
