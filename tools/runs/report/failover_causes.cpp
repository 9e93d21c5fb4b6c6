#include "tools/runs/report/failover_causes.hpp"

#include <utility>

#include "sim/base/text/group_text.hpp"
#include "sim/scenario/faults.hpp"

namespace tools {

void FailoverCauses::on(const core::Record& record) {
  using core::Kind;
  if (record.kind == Kind::role && record.role == core::Role::leader) leader_ = record.node;
  if (record.kind == Kind::fault) on_fault(record);
  if (record.kind == Kind::crash) on_node(record, record.left ? "left" : "crashed");
  if (record.kind == Kind::pause) on_node(record, "was paused");
  if (record.kind == Kind::restart) on_node(record, "restarted");
}

void FailoverCauses::on_fault(const core::Record& record) {
  const sim::FaultType& type = sim::type_of(record, scenario_);
  const std::string nodes = members_text(record.more->nodes, scenario_.group);
  std::string text = "the fault `" + std::string{type.key} + "`";
  const std::string_view key = type.key;
  if (key == "isolate") text = nodes + (record.more->nodes.size() == 1 ? " was" : " were") + " isolated";
  if (key == "partition") text = "the partition began";
  if (type.has(sim::effect::kEndOthers)) text = "the faults ended";
  if (type.has(sim::effect::kDelaySyncs))
    text = "the disk of " + nodes + (type.variant == "hang" ? " began to hang" : " became slow");
  add(record.at, {Weight::fault, std::move(text)});
}

void FailoverCauses::on_node(const core::Record& record, const char* what) {
  const bool stops_leader = record.node == leader_ && record.kind != core::Kind::restart;
  add(record.at,
      {stops_leader ? Weight::leader : Weight::node, scenario_.group.members.at(record.node).name + " " + what});
}

void FailoverCauses::add(core::Instant at, Cause cause) {
  const auto known = causes_.find(at);
  if (known == causes_.end() || known->second.weight < cause.weight) causes_[at] = std::move(cause);
}

std::string FailoverCauses::at(core::Instant instant) const {
  const auto cause = causes_.find(instant);
  return cause == causes_.end() ? "the leader was lost" : cause->second.text;
}

}  // namespace tools
