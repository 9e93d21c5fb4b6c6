// Which nodes lead, and which leader each node follows, according to the records.
#pragma once

#include <vector>

#include "core/group/config.hpp"
#include "core/trace/record.hpp"
#include "sim/judge/facts/connectivity.hpp"

namespace sim {

class Leadership {
 public:
  explicit Leadership(const Scenario& scenario);

  // Returns true if a node began or ceased to lead.
  bool on(const core::Record& record);

  // The leader of a component, or kNobody: of its members that lead and reach a quorum, the one with the highest epoch.
  // A leader whose disk hangs belongs to no component. It counts as long as all members follow it: while there is
  // nothing to write, it leads like any other.
  // Where epochs need a majority, a newer epoch anywhere ends the older ones, so a leader of an older one does not
  // count.
  [[nodiscard]] core::Member of(const Component& component, const Connectivity& connectivity,
                                const BitSet& troubled = {}) const;  // these need not follow one whose disk hangs
  // The live node that leads the highest epoch, or kNobody.
  [[nodiscard]] core::Member of_all(const Connectivity& connectivity) const;

  [[nodiscard]] core::Epoch epoch_of(core::Member leader) const { return nodes_[leader].epoch; }
  [[nodiscard]] core::Epoch highest_epoch() const { return highest_epoch_; }  // that any node has led; 0: none
  // The leader in the node's last `leader` record of this incarnation.
  [[nodiscard]] core::Member followed_by(core::Member node) const { return nodes_[node].follows; }
  [[nodiscard]] const std::vector<core::Instant>& terms() const { return terms_; }  // when each began

 private:
  struct Node {
    core::Epoch epoch = 0;  // that it leads, if it leads
    core::Member follows = core::kNobody;
  };

  [[nodiscard]] bool all_follow(Member leader, const BitSet& members) const;
  bool set_leading(core::Member node, bool leads, core::Epoch epoch);

  bool fenced_;  // a higher epoch ends all lower ones
  std::vector<Node> nodes_;
  std::vector<core::Member> leaders_;  // live or not, in the order in which they began to lead
  core::Epoch highest_epoch_ = 0;
  std::vector<core::Instant> terms_;
};

}  // namespace sim
