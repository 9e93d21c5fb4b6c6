// The course of one rolling restart: whose turn is next, and whether the last one is back.
#pragma once

#include <vector>

#include "sim/run/world/machines.hpp"
#include "sim/run/world/target_resolver.hpp"

namespace sim {

class RollingRestartCourse {
 public:
  // The targets as they are now. Those of one atom of the target (`all`, `followers`) take their turns together.
  RollingRestartCourse(const RollingRestart& action, TargetResolver& targets);

  // Takes the next node that runs, of the first atom that still has one. The leader comes last among those of its atom,
  // so that it changes only once. kNobody: no node is left.
  Member take_next(const std::vector<NodeStatus>& statuses);
  [[nodiscard]] const std::vector<Member>& left() const { return left_; }  // whose turn did not come yet

  // Remembers the process that must keep running before the next node stops.
  void wait_for(Member member, const Machines& machines);
  [[nodiscard]] Member awaited() const { return awaited_; }  // kNobody: nobody restarted yet
  // That process still runs, or its node has left the group for good.
  [[nodiscard]] bool is_back(const Machines& machines) const;

 private:
  std::vector<Member> left_;        // in the order of the file
  std::vector<std::size_t> atoms_;  // which atom of the target each of them belongs to
  Member awaited_ = core::kNobody;
  std::uint64_t incarnation_ = 0;
};

}  // namespace sim
