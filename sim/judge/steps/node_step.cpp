#include "sim/judge/steps/node_step.hpp"

namespace sim {
namespace {

bool is_below_promise(const NodeStep& step) {
  if (const auto* order = step.received<core::Order>()) return order->epoch < step.node.epoch();
  const auto* entries = step.received<core::Entries>();
  return entries != nullptr && entries->epoch < step.node.epoch();
}

bool is_of_own_epoch(const core::Node& node, core::Seq seq) {
  return node.log().has({node.epoch(), seq});
}

const char* broken_write_rule(const NodeStep& step, const core::LogWritten& written) {
  if (is_below_promise(step)) return "writes entries on behalf of an epoch below the one that it has promised";
  const core::Entry& last = written.entries.back();
  const core::Node& node = step.node;
  if (node.role() != core::Role::leader || last.epoch != node.epoch() || !core::changes_voters(*last.event))
    return nullptr;
  if (!is_of_own_epoch(node, node.commit())) return "changes the voters before an entry of its epoch is committed";
  for (core::Seq seq = node.commit() + 1; seq < last.seq; ++seq)
    if (core::changes_voters(*node.log().at(seq).event))
      return "changes the voters before the last change is committed";
  return nullptr;
}

bool acts_as_voter(const NodeStep& step, const core::Effect& effect) {
  const auto* answer = step.sent<core::Recovery>(effect);
  return step.sent<core::Promise>(effect) != nullptr || step.sent<core::Claim>(effect) != nullptr ||
         (answer != nullptr && answer->member == step.self);
}

}  // namespace

const char* broken_step_rule(const NodeStep& step) {
  const core::Role role = step.node.role();
  for (const core::Effect& effect : step.effects()) {
    if (const auto* written = step.written<core::LogWritten>(effect))
      if (const char* broken = broken_write_rule(step, *written)) return broken;
    const core::Record* commit = step.fact(effect, core::Kind::commit);
    if (role == core::Role::leader && commit != nullptr && commit->epoch == step.node.epoch() &&
        !is_of_own_epoch(step.node, commit->seq))
      return "commits an entry of an older epoch by counting its copies";
    if (role == core::Role::recovering && acts_as_voter(step, effect))
      return "acts as a voter before it has recovered its memory";
  }
  return nullptr;
}

}  // namespace sim
