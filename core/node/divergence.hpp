// A node has *diverged* if the group goes on without entries that it has delivered. That takes a disk that has gone
// back in time unnoticed. The node may then have the last copy of acknowledged events, so it keeps its log: it takes no
// entries and no submissions, and does not lead. It still votes, so that the others can go on.
#pragma once

#include "core/node/node_parts.hpp"

namespace core {

// True: the node must not take what the message or the snapshot has, since it has diverged, now or before.
bool diverges_by(NodeParts& node, const Context& c, const Message& message);
bool diverges_by(NodeParts& node, const Context& c, Member from, const Snapshot& snapshot);

}  // namespace core
