#include "sim/judge/facts/node_spans.hpp"

namespace sim {

using core::Instant;
using core::Kind;

namespace {

// No value: the record is about something else.
std::optional<NodeState> state_after(Kind kind, NodeState before) {
  switch (kind) {
    case Kind::start:
    case Kind::restart:
    case Kind::resume:
      return NodeState::running;
    case Kind::pause:
      return NodeState::paused;
    case Kind::crash:
      return NodeState::down;
    case Kind::role:
      return before;
    default:
      return std::nullopt;
  }
}

}  // namespace

void NodeSpans::on(const core::Record& record) {
  if (record.node >= nodes_.size()) return;
  Node& node = nodes_[record.node];
  const std::optional<NodeState> state = state_after(record.kind, node.state);
  if (!state) return;
  NodeSpan next{{record.at, Instant::never()}, record.node, *state};
  next.begun_by = record.kind;
  next.has_left = record.left;
  if (record.kind == Kind::role) {
    next.role = record.role;
    next.epoch = record.epoch;
  } else if (node.span && (record.kind == Kind::pause || record.kind == Kind::resume)) {
    next.role = all_[*node.span].role;
    next.epoch = all_[*node.span].epoch;
  }
  if (live(record.node) && state != NodeState::running) node.stopped_at = record.at;
  if (record.kind == Kind::crash) node.crashed_at = record.at;
  if (node.span) all_[*node.span].to = record.at;
  node.state = *state;
  node.span = all_.size();
  all_.push_back(next);
}

void NodeSpans::set_disk(core::Member node, bool hangs, bool is_delayed, Instant at) {
  Node& own = nodes_[node];
  if (hangs && live(node)) own.stopped_at = at;
  if (hangs != own.hangs) hangs ? ++hanging_ : --hanging_;
  own.hangs = hangs;
  if ((hangs && is_delayed) == own.hang.has_value()) return;
  if (own.hang) {
    hangs_[*own.hang].to = at;
    own.hang.reset();
  } else {
    own.hang = hangs_.size();
    hangs_.push_back({{at, Instant::never()}, node});
  }
}

}  // namespace sim
