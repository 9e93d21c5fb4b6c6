// A lie is a well-formed message that no correct member can have sent: it contradicts itself, the ranks of the members,
// or what the receiver knows for certain. The receiver refuses it, writes a `lie` record, and goes on.
//
// This is no Byzantine fault tolerance. What could be true is believed, such as an ACK for entries that were not
// stored.
#pragma once

#include "core/node/node_parts.hpp"

namespace core {

// True: the message of a peer is a lie, and that was recorded.
bool refuse_if_lie(NodeParts& node, const Context& c, const Message& message);

// `what`: the message does, as in "names a second leader in its epoch".
void record_lie(const Context& c, Member from, MessageType type, std::string_view what);

}  // namespace core
