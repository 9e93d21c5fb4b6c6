// Tells when a member has reached the group's state. Under load the end of the log moves on, so it is enough to have
// reached an earlier one.
#pragma once

#include <algorithm>
#include <optional>

#include "core/node/node.hpp"

namespace tools {

// The last entry that the node knows to exist.
inline core::Seq known_end_of(const core::Node& node) {
  return std::max(node.role() == core::Role::leader ? node.log().size() : node.commit(), node.parts().sync.wanted());
}

// `delivered`: the last event that counts as delivered for the caller.
class CatchUp {
 public:
  // To be called often.
  void watch(const core::Node& node, core::Seq delivered) {
    if (node.leader() == core::kNobody || node.parts().sync.receiver().active())
      goal_.reset();
    else if (!goal_ && has_compared(node))
      goal_ = known_end_of(node);
    caught_up_ = has_caught_up(node, delivered);
  }
  // With its present leader.
  [[nodiscard]] bool has_reached_goal(const core::Node& node, core::Seq delivered) const {
    const core::Seq end = known_end_of(node);
    // The first entries that it gets may lie before what it had delivered in its last life.
    const core::Seq own_end = std::min(node.parts().participation.log_end(), node.log().size());
    return has_compared(node) && delivered >= std::max(own_end, std::min(goal_.value_or(end), end));
  }
  // At some time since its start, and since it last needed a snapshot.
  [[nodiscard]] bool has_caught_up(const core::Node& node, core::Seq delivered) const {
    if (node.parts().sync.receiver().active() || node.role() == core::Role::recovering) return false;
    return caught_up_ || has_reached_goal(node, delivered);
  }

 private:
  static bool has_compared(const core::Node& node) {
    return node.role() == core::Role::leader || node.parts().sync.matched() > 0;
  }

  std::optional<core::Seq> goal_;  // the end of the log when this member began to follow
  bool caught_up_ = false;
};

}  // namespace tools
