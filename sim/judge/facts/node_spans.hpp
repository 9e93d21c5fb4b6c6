// When each node of a run was running, paused or down, in which role, and when its disk hung.
#pragma once

#include <optional>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/judge/verdict/span.hpp"

namespace sim {

enum class NodeState : std::uint8_t { absent, running, paused, down };  // absent: it has never started

// From one record that changes the state or the role of a node to the next.
struct NodeSpan : Span {
  core::Member node = core::kNobody;
  NodeState state = NodeState::absent;
  core::Role role = core::Role::follower;  // a paused node keeps it
  core::Epoch epoch = 0;                   // of the role
  core::Kind begun_by{};
  bool has_left = false;  // it is down because it has left the group
};

// A fault lets the disk hang, or makes it so slow that the node is as good as stopped.
struct Hang : Span {
  core::Member node = core::kNobody;
};

class NodeSpans {
 public:
  explicit NodeSpans(std::size_t size) : nodes_(size) {}

  // Uses start, restart, crash, pause, resume and role records of the group's nodes.
  void on(const core::Record& record);
  // `hangs`: see Conditions::hangs(). That holds for a disk which keeps failing, too, but that is no Hang.
  void set_disk(core::Member node, bool hangs, bool is_delayed, core::Instant at);

  [[nodiscard]] const std::vector<NodeSpan>& all() const { return all_; }  // in the order of their records
  [[nodiscard]] const std::vector<Hang>& hangs() const { return hangs_; }  // likewise

  [[nodiscard]] NodeState state(core::Member node) const { return nodes_[node].state; }
  [[nodiscard]] bool hangs(core::Member node) const { return nodes_[node].hangs; }
  [[nodiscard]] bool any_hangs() const { return hanging_ > 0; }
  // Its process runs, whatever its disk does.
  [[nodiscard]] bool runs(core::Member node) const { return state(node) == NodeState::running; }
  // A node whose disk hangs is not live, as if it was paused: it stops at its next write.
  [[nodiscard]] bool live(core::Member node) const { return runs(node) && !hangs(node); }
  // It has started, and is not live; and since when.
  [[nodiscard]] bool stopped(core::Member node) const { return !live(node) && state(node) != NodeState::absent; }
  [[nodiscard]] core::Instant stopped_at(core::Member node) const { return nodes_[node].stopped_at; }
  [[nodiscard]] core::Instant crashed_at(core::Member node) const { return nodes_[node].crashed_at; }

 private:
  struct Node {
    NodeState state = NodeState::absent;
    bool hangs = false;
    std::optional<std::size_t> span, hang;  // the present ones
    core::Instant stopped_at, crashed_at;
  };

  std::vector<Node> nodes_;
  std::vector<NodeSpan> all_;
  std::vector<Hang> hangs_;
  std::size_t hanging_ = 0;
};

}  // namespace sim
