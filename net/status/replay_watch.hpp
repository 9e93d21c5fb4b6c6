// Tells replay from traffic. After a start or a snapshot, a member delivers events that the group has ordered earlier:
// those of its own log, and those that it has missed.
#pragma once

#include <algorithm>
#include <optional>

#include "core/client/catch_up.hpp"

namespace tools {

class ReplayWatch {
 public:
  // REQUIRES: the node has not started yet, and outlives this.
  ReplayWatch(const core::Node& node, core::Member self) : node_{node}, own_end_{node.log().size()} {
    const bool founds = own_end_ == 0 && node.voters().has(self) && !node.parts().participation.recovering();
    if (founds) end_ = 0;
  }

  // To be called often.
  void watch() {
    const core::LogSync& sync = node_.parts().sync;
    if (sync.receiver().active()) end_.reset();
    const bool knows_end = node_.role() == core::Role::leader || sync.matched() > 0;
    if (end_ || !knows_end || sync.receiver().active()) return;
    // The first entries that it gets may lie before the end of its own log.
    end_ = std::max(core::known_end_of(node_), std::min(own_end_, node_.log().size()));
  }
  void on_snapshot() { end_.reset(); }

  // The last of the earlier events; nothing: the member does not know that yet.
  [[nodiscard]] std::optional<core::Seq> end() const { return end_; }
  [[nodiscard]] bool covers(core::Seq seq) const { return !end_ || seq <= *end_; }

 private:
  const core::Node& node_;
  core::Seq own_end_;
  std::optional<core::Seq> end_;
};

}  // namespace tools
