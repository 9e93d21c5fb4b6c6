#include "sim/run/record/role_tracker.hpp"

#include <algorithm>

#include "sim/scenario/faults.hpp"

namespace sim {

void RoleTracker::on(const core::Record& record) {
  using core::Kind;
  if (record.kind == Kind::fault) on_fault(record);
  if (record.kind == Kind::crash) nodes_[record.node] = {.runs = false};
  if (record.kind == Kind::pause) nodes_[record.node].runs = false;
  if (record.kind == Kind::restart || record.kind == Kind::resume) nodes_[record.node].runs = true;
  if (record.kind == Kind::role)
    nodes_[record.node].leads = record.role == core::Role::leader ? std::max<core::Epoch>(record.epoch, 1) : 0;
}

// A fault singles out its only node, or else the only sender or receiver of its links.
void RoleTracker::on_fault(const core::Record& record) {
  if (sim::type_of(record).has(effect::kUse | effect::kStart | effect::kEndOthers)) return;
  for (const std::vector<Member>* nodes : {&record.more->nodes, &record.more->senders, &record.more->receivers}) {
    if (nodes->size() != 1) continue;
    struck_ = nodes->front();
    return;
  }
}

// As for faults: the running node that leads the highest epoch.
Member RoleTracker::leader() const {
  const auto epoch_of = [](const Node& node) { return node.runs ? node.leads : 0; };
  const auto highest = std::ranges::max_element(nodes_, {}, epoch_of);
  return epoch_of(*highest) == 0 ? core::kNobody : static_cast<Member>(highest - nodes_.begin());
}

Member RoleTracker::find(AskedRole role) const {
  if (role == AskedRole::struck) return struck_;
  const Member leading = leader();
  if (role == AskedRole::leader) return leading;
  for (Member node = 0; node < nodes_.size(); ++node)
    if (nodes_[node].runs && node != leading && node != struck_) return node;
  return core::kNobody;
}

}  // namespace sim
