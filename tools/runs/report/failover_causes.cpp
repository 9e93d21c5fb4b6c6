#include "tools/runs/report/failover_causes.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/text/group_text.hpp"
#include "sim/scenario/faults.hpp"

namespace tools {

namespace {

std::string cause_by(const sim::FaultSpan& fault, const core::Config& group) {
  const sim::FaultType& type = *fault.type;
  const std::string key = type.key;
  const std::string nodes = members_text(fault.nodes, group);
  if (key == "isolate") return nodes + (fault.nodes.size() == 1 ? " was" : " were") + " isolated";
  if (key == "partition") return "the partition began";
  if (type.has(sim::effect::kEndOthers)) return "the faults ended";
  if (type.has(sim::effect::kDelaySyncs))
    return "the disk of " + nodes + (type.variant == "hang" ? " began to hang" : " became slow");
  return "the fault `" + key + "`";
}

// Empty if such a change causes no failover.
std::string cause_by(const sim::NodeSpan& change, const core::Config& group) {
  const std::string& name = group.members.at(change.node).name;
  if (change.begun_by == core::Kind::crash) return name + (change.has_left ? " left" : " crashed");
  if (change.begun_by == core::Kind::pause) return name + " was paused";
  return change.begun_by == core::Kind::restart ? name + " restarted" : "";
}

}  // namespace

std::string cause_of_failover(core::Instant at, const sim::RunFacts& run) {
  const std::vector<sim::Term>& terms = run.terms.all();
  const auto next_term = std::ranges::upper_bound(terms, at, {}, &sim::Term::from);
  const core::Member leader = next_term == terms.begin() ? core::kNobody : std::prev(next_term)->leader;
  std::string cause;
  for (const sim::NodeSpan& change : std::ranges::equal_range(run.nodes.all(), at, {}, &sim::NodeSpan::from)) {
    std::string own = cause_by(change, run.scenario.group);
    if (!own.empty() && change.node == leader && change.begun_by != core::Kind::restart) return own;
    if (cause.empty()) cause = std::move(own);
  }
  if (!cause.empty()) return cause;
  const auto faults = std::ranges::equal_range(run.faults.all(), at, {}, &sim::FaultSpan::from);
  return faults.empty() ? "the leader was lost" : cause_by(faults.front(), run.scenario.group);
}

}  // namespace tools
