// The part of `no-recovery` about deliveries: each node of a side has, in some life, delivered every event that one of
// them has delivered, acknowledged or been given by `input` since its last start. What only an absent node has is
// forgiven.
#pragma once

#include <string>
#include <vector>

#include "sim/judge/facts/group_facts.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

// REQUIRES: both outlive it, and know each record first.
class Debts {
 public:
  Debts(const GroupFacts& run, const Names& names);

  // Uses start, restart, submit, deliver and ack records, and the lines of deliveries that `agreement` judges.
  void on(const core::Record& record);
  // Later deliveries are not owed, or nodes that make their own load would never be done.
  void freeze() { is_frozen_ = true; }

  // A node of the side that lacks something, in words; "": none does.
  [[nodiscard]] std::string open_in(const BitSet& side) const;
  // Those that owe nothing, as a separate sequencer: they have a command of their own, and have never delivered.
  [[nodiscard]] BitSet bystanders(const BitSet& nodes) const;
  [[nodiscard]] std::uint64_t deliveries() const { return deliveries_; }

 private:
  struct Node {
    BitSet delivered, shown;                   // events: in any life; what it has added to the debts in this one
    core::Seq reached = 0, highest_shown = 0;  // likewise, where only their numbers tell them apart
  };

  void on_delivery(const core::Record& record);
  [[nodiscard]] std::string if_silent(Member node) const;
  [[nodiscard]] std::string text_of(const EventFacts& event) const;
  [[nodiscard]] std::string lacking_events(const BitSet& side) const;
  [[nodiscard]] std::string lacking_numbers(const BitSet& side) const;

  const GroupFacts& run_;
  const Names& names_;
  std::vector<Node> nodes_;
  BitSet deliverers_;
  std::uint64_t deliveries_ = 0;
  bool knows_events_;
  bool may_skip_;  // as nodes do that catch up silently; then one delivery is enough for a side
  bool is_frozen_ = false;
};

}  // namespace sim
