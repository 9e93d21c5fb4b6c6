// The part of `no-recovery` about failure detectors: no node of a side suspects another one, and each suspects every
// absent node that it has heard since its own start. A paused node may be seen either way. Each node must also have
// exchanged a message with another; otherwise one that never joins the group would owe no suspicion, and pass.
#pragma once

#include <string>
#include <vector>

#include "sim/judge/facts/group_facts.hpp"

namespace sim {

// REQUIRES: the facts outlive it, and know each record first.
class Suspects {
 public:
  explicit Suspects(const GroupFacts& run);

  void on(const core::Record& record);  // uses start, restart, suspect and trust records
  void on_message(const core::Record& record);

  // What is wrong in the side, or has changed after `steady_since`, in words; "": nothing.
  [[nodiscard]] std::string open_in(const BitSet& side, core::Instant steady_since) const;

 private:
  struct Node {
    BitSet heard, ever_suspected;
    bool is_in_touch = false;    // it has heard a node, or has been heard
    core::Record last_change{};  // of its opinions
    std::uint64_t changes = 0;
  };

  [[nodiscard]] std::string first_out_of_touch(const BitSet& side) const;
  [[nodiscard]] std::string mistake_of(Member node, const BitSet& side) const;

  const GroupFacts& run_;
  bool knows_trust_;         // else a suspicion may last
  std::vector<Node> nodes_;  // empty: they tell no suspicions
};

}  // namespace sim
