// How much a node takes from the network. tools/docs/security.md lists these limits for operators. The ranges of
// numbers in messages are the protocol's matter: core/message/validate.hpp and core/node/lies.hpp.
#pragma once

#include <cstddef>

namespace net {

// Bytes.
constexpr std::size_t kMaxMessageBytes = 32 << 20;   // of a member
constexpr std::size_t kMaxPayload = 1 << 20;         // of an event
constexpr std::size_t kMaxClientLine = 8 << 20;      // the largest event fits, however it is written
constexpr std::size_t kMaxDispatchLine = 4 << 10;    // of a car, an ambulance or a hospital
constexpr std::size_t kMaxHandshake = 16 << 10;      // of TLS; that of a member has some hundred
constexpr std::size_t kMaxRequestId = 1 << 10;       // the `request` that a node keeps until it answers
constexpr std::size_t kMaxClientBuffers = 64 << 20;  // incomplete lines and unread answers of all clients together
constexpr std::size_t kMaxHeldBytes = 32 << 20;      // events of all clients that wait to be accepted

// Of one JSON text. Depth costs stack, and the keys of an object cost quadratic time, since they keep their order.
constexpr std::size_t kMaxJsonDepth = 100;
constexpr std::size_t kMaxJsonKeys = 256;                    // of one object
constexpr std::size_t kMaxJsonParts = 50'000;                // objects, lists and strings
constexpr std::size_t kMaxJsonValues = kMaxPayload * 5 / 4;  // a payload may be a list of bytes

// Counts.
constexpr std::size_t kMaxCauses = 1'000;            // of an event
constexpr std::size_t kMaxHeld = 10'000;             // events of one connection that wait to be accepted
constexpr std::size_t kMaxClientNames = 100;         // of one connection, whose refused events it has to repeat
constexpr std::size_t kMaxDispatchClients = 10'000;  // at one node
constexpr std::size_t kMaxConnections = 4'096;       // of clients at a node's port
constexpr std::size_t kMaxSideConnections = 256;     // at the HTTP port, and at that of the registry

}  // namespace net
