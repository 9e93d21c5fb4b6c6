#include "sim/judge/facts/leadership.hpp"

#include <algorithm>

namespace sim {

using core::Kind;
using core::Member;

// A server that tells when it follows leads until then.
Leadership::Leadership(const Scenario& scenario)
    : fenced_{scenario.group.quorum == core::Quorum::majority && !scenario.observe.knows_followers()},
      nodes_(scenario.group.size()) {}

bool Leadership::on(const core::Record& record) {
  if (record.node >= nodes_.size()) return false;
  switch (record.kind) {
    case Kind::leader:
      nodes_[record.node].follows = record.peer;
      return false;
    case Kind::role:
      if (record.role == core::Role::leader &&
          (std::ranges::count(leaders_, record.node) == 0 || epoch_of(record.node) != record.epoch))
        terms_.push_back(record.at);
      return set_leading(record.node, record.role == core::Role::leader, record.epoch);
    case Kind::start:
    case Kind::restart:
    case Kind::crash:
      nodes_[record.node].follows = core::kNobody;
      return set_leading(record.node, false, 0);
    default:
      return false;
  }
}

bool Leadership::set_leading(Member node, bool leads, core::Epoch epoch) {
  const auto place = std::find(leaders_.begin(), leaders_.end(), node);
  const bool led = place != leaders_.end();
  if (!led && !leads) return false;
  if (led && !leads) leaders_.erase(place);
  if (!led && leads) leaders_.push_back(node);
  nodes_[node].epoch = epoch;
  if (leads) highest_epoch_ = std::max(highest_epoch_, epoch);
  return true;
}

Member Leadership::of(const Component& component, const Connectivity& connectivity, const BitSet& troubled) const {
  Member best = core::kNobody;
  for (const Member node : leaders_) {
    const bool hangs = connectivity.runs(node) && !connectivity.live(node);
    const bool leads = hangs ? all_follow(node, component.members.minus(troubled))
                             : component.members.has(node) && connectivity.reaches_quorum(node);
    if (!leads) continue;
    if (fenced_ && epoch_of(node) != highest_epoch_) continue;
    if (best == core::kNobody || epoch_of(node) > epoch_of(best)) best = node;
  }
  return best;
}

bool Leadership::all_follow(Member leader, const BitSet& members) const {
  bool all = true;
  members.each([&](std::size_t node) { all = all && nodes_[node].follows == leader; });
  return all;
}

Member Leadership::of_all(const Connectivity& connectivity) const {
  Member best = core::kNobody;
  for (const Member node : leaders_) {
    if (!connectivity.runs(node)) continue;
    if (best == core::kNobody || epoch_of(node) > epoch_of(best)) best = node;
  }
  return best;
}

}  // namespace sim
