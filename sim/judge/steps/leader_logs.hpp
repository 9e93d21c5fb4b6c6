// The logs of all leaders of a run, without their events. Each continues that of an earlier leader, so together they
// form a tree, and the log of every node must be a path from its root.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "core/base/member_set.hpp"
#include "core/group/config.hpp"

namespace sim {

class LeaderLogs {
 public:
  struct Term {
    core::Point previous;                           // the entry before its first
    core::Seq committed = 0;                        // by its leader
    std::vector<core::Seq> acknowledged{};          // by member: the highest number in any ACK that it has made
    std::map<core::Seq, core::MemberSet> voters{};  // by the entries that change them
  };

  explicit LeaderLogs(const core::Config& group);

  // A sole voter may crash before any of this is on its disk, and then begin the same epoch again.
  void begin(core::Epoch epoch, core::Point previous);
  [[nodiscard]] Term* find(core::Epoch epoch);  // null: it has had no leader

  // The log that ends with `end` has this entry.
  [[nodiscard]] bool contains(core::Point end, core::Point entry) const;
  // The log of this epoch's leader has it.
  [[nodiscard]] bool leader_has(core::Epoch epoch, core::Point entry) const {
    return contains({epoch, UINT64_MAX}, entry);
  }
  [[nodiscard]] const core::MemberSet& voters_at(core::Point end) const;

  struct Loss {
    core::Point committed;
    core::Epoch lacking = 0;
  };
  // A committed entry that a later leader lacks, where one of the two is of this epoch.
  [[nodiscard]] std::optional<Loss> loss_at_leader(core::Epoch epoch) const;
  [[nodiscard]] std::optional<Loss> loss_of_commit(core::Epoch epoch) const;

 private:
  std::size_t members_;
  core::MemberSet founders_;
  std::map<core::Epoch, Term> terms_;
};

}  // namespace sim
