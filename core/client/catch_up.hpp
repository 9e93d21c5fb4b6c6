// Tells when a member has reached the group's state. Under load the end of the log moves on, so it is enough to have
// reached an earlier one.
#pragma once

#include <algorithm>
#include <optional>

#include "core/node/node.hpp"

namespace core {

// The last entry that the node knows to exist.
inline Seq known_end_of(const Node& node) {
  return std::max(node.role() == Role::leader ? node.log().size() : node.commit(), node.parts().sync.wanted());
}

// `delivered`: the last event that counts as delivered for the caller.
class CatchUp {
 public:
  // To be called often.
  void watch(const Node& node, Seq delivered) {
    if (node.leader() == kNobody || node.parts().sync.receiver().active())
      goal_.reset();
    else if (!goal_ && has_compared(node))
      goal_ = known_end_of(node);
    caught_up_ = has_caught_up(node, delivered);
  }
  // With its present leader.
  [[nodiscard]] bool has_reached_goal(const Node& node, Seq delivered) const {
    const Seq end = known_end_of(node);
    // The first entries that it gets may lie before what it had delivered in its last life.
    const Seq own_end = std::min(node.parts().participation.log_end(), node.log().size());
    return has_compared(node) && delivered >= std::max(own_end, std::min(goal_.value_or(end), end));
  }
  // At some time since its start, and since it last needed a snapshot.
  [[nodiscard]] bool has_caught_up(const Node& node, Seq delivered) const {
    if (node.parts().sync.receiver().active() || node.role() == Role::recovering) return false;
    return caught_up_ || has_reached_goal(node, delivered);
  }

 private:
  static bool has_compared(const Node& node) { return node.role() == Role::leader || node.parts().sync.matched() > 0; }

  std::optional<Seq> goal_;  // the end of the log when this member began to follow
  bool caught_up_ = false;
};

}  // namespace core
