// When a member that was told to stop (Node::retire) ends.
#pragma once

#include "core/node/node.hpp"

namespace core {

// The member checks has_handed_over() at this interval. It then waits for one more, so that its last answers leave.
constexpr Duration kHandOverCheck = Duration::ms(100);
constexpr Duration kLongestHandOver = Duration::s(2);

// An event is decided before its client is answered: that has to wait for the disk.
inline bool has_handed_over(const Node& node, Member self, bool clients_wait) {
  const bool other_leads = node.leader() != kNobody && node.leader() != self;
  const bool is_alone = node.voters().count() == 1 && node.voters().has(self);
  return (other_leads || is_alone) && node.parts().events.outbox().empty() && !clients_wait;
}

}  // namespace core
