// Checks `epoch_leader` (an epoch has one leader) and `monotone` (epochs and commit numbers never go back).
#pragma once

#include <map>
#include <vector>

#include "sim/judge/verdict/findings.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

// REQUIRES: all that is given outlives it.
class EpochChecker {
 public:
  EpochChecker(const core::Config& group, Findings& findings)
      : findings_{&findings}, names_{group}, nodes_(group.size()) {}

  // Uses role, leader, order, commit, start and restart records of the group's nodes.
  void on(const core::Record& record);
  // The node has lost its memory, so its epochs start again from 0.
  void forget(core::Member node) { nodes_[node] = {}; }

 private:
  struct Node {
    core::Epoch promised = 0;  // highest epoch in its `role` records since it last lost its memory
    core::Epoch followed = 0;  // highest epoch in its `leader` records that name a leader, likewise
    core::Seq committed = 0;   // in this incarnation
  };

  // A node leads an epoch if it says so or if it orders entries in it.
  void check_leader(const core::Record& record);
  void check_epoch(const core::Record& record, core::Epoch& highest, const char* what);
  void check_commit(const core::Record& record);

  Findings* findings_;
  Names names_;
  std::vector<Node> nodes_;
  std::map<core::Epoch, core::Member> leader_of_;
};

}  // namespace sim
