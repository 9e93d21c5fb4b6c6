#include "sim/run/world/rolling_restart.hpp"

#include <algorithm>

namespace sim {

RollingRestartCourse::RollingRestartCourse(const RollingRestart& action, TargetResolver& targets) {
  for (std::size_t atom = 0; atom < action.who.size(); ++atom)
    for (const Member member : targets.find({action.who[atom]})) {
      if (std::find(left_.begin(), left_.end(), member) != left_.end()) continue;
      left_.push_back(member);
      atoms_.push_back(atom);
    }
}

Member RollingRestartCourse::take_next(const std::vector<NodeStatus>& statuses) {
  while (!left_.empty()) {
    std::size_t next = 0;
    while (next + 1 < left_.size() && atoms_[next + 1] == atoms_[0] && statuses[left_[next]].leads != 0) ++next;
    const Member member = left_[next];
    left_.erase(left_.begin() + static_cast<std::ptrdiff_t>(next));
    atoms_.erase(atoms_.begin() + static_cast<std::ptrdiff_t>(next));
    if (statuses[member].state != ProcessState::down) return member;
  }
  return core::kNobody;
}

void RollingRestartCourse::wait_for(Member member, const Machines& machines) {
  awaited_ = member;
  incarnation_ = machines.incarnation(member);
}

bool RollingRestartCourse::is_back(const Machines& machines) const {
  if (!machines.present(awaited_)) return true;
  return machines.state(awaited_) == ProcessState::up && machines.incarnation(awaited_) == incarnation_;
}

}  // namespace sim
