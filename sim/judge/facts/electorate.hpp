// Which nodes vote, which are about to leave, and which still have their memory, according to the records.
//
// A voter that has lost its memory must not vote before it has recovered, because it may have made promises that it
// does not know any more. Until then it counts for no quorum. While fewer than a quorum have their memory, the group
// has halted by design. With `quorum: none` memory does not matter.
//
// Only the loss of memory excuses a halt. If a leader orders new voters that need a member of whose loss it knows, that
// member counts as if it had its memory, so the group owes all that a majority does.
#pragma once

#include <algorithm>
#include <optional>
#include <vector>

#include "core/group/config.hpp"
#include "core/trace/record.hpp"
#include "sim/judge/facts/known_losses.hpp"
#include "sim/judge/facts/restarts.hpp"
#include "sim/judge/verdict/bit_set.hpp"

namespace sim {

// REQUIRES: the configuration outlives it.
class Electorate {
 public:
  explicit Electorate(const core::Config& group);

  // Uses start, restart, crash, leave and role records of the group's nodes. Returns true if a node that had lost its
  // memory has recovered it.
  bool on(const core::Record& record);
  // The record shows that its node has its state, as when a program serves a client. True: it had lost it.
  bool recover(const core::Record& record);
  void on_leader(const core::Record& record) { restarts_.on(record); }
  // An entry was ordered. If it changes the voters, it counts as soon as it is in a log. So until it is delivered, or
  // replaced by an entry of a later epoch, a quorum must be one of the old voters and one of the new. Until that other
  // entry is committed, only nodes that include its leader can rely on it. Two leaders may have proposed something at
  // the same time, one of which does not know yet that it is deposed. Both return true if the meaning of a quorum has
  // changed.
  bool propose_voters(const core::Record& order, const KnownLosses& losses);
  bool drop_replaced(const core::Record& commit);
  void change_voters(const core::Record& delivery);

  // The node starts with this record and has lost its memory.
  [[nodiscard]] bool forgets(const core::Record& record) const;

  [[nodiscard]] const BitSet& voters() const { return voters_; }
  [[nodiscard]] const BitSet& forgetful() const { return forgetful_; }
  [[nodiscard]] bool is_leaving(core::Member node) const { return leaving_.has(node); }
  // The voters whose votes count: those that have their memory.
  [[nodiscard]] const BitSet& remembering() const { return remembering_; }
  // These nodes form a quorum by themselves.
  [[nodiscard]] bool is_quorum(const BitSet& nodes) const;
  // A voter that is not about to leave.
  [[nodiscard]] bool may_lead(core::Member node) const { return voters_.has(node) && !leaving_.has(node); }
  // How long these nodes may wait for the other voters, since the whole group has started again.
  [[nodiscard]] core::Duration wait_after_restart(const BitSet& present) const {
    return restarts_.wait_of(present, voters_, *group_);
  }

  // Since when fewer than a quorum have had their memory.
  [[nodiscard]] std::optional<core::Instant> halted() const { return halted_; }

 private:
  // A change of the voters that was ordered, and neither delivered nor replaced for good yet.
  struct Proposed {
    core::Seq seq = 0;
    core::Epoch epoch = 0;
    BitSet voters;
    BitSet replaced_by{};                // later leaders that have another entry in its place
    core::Seq replaced_at = UINT64_MAX;  // or even before it: from here on
  };

  void forget(const core::Record& record);
  void withdraw_excuse_if_needed(const BitSet& known_to_forget, const BitSet& voters);
  void update(core::Instant at);
  [[nodiscard]] BitSet voters_of(const core::Record& record) const;
  [[nodiscard]] bool makes_quorum(const BitSet& nodes, const BitSet& voters) const {
    return nodes.minus(forgetful_).count_common(voters) >= group_->quorum_of(voters.count());
  }

  const core::Config* group_;
  BitSet voters_, leaving_;
  std::vector<Proposed> proposed_;
  Restarts restarts_;
  BitSet forgetful_;    // nodes that have lost their memory and not recovered it
  BitSet relied_on_;    // likewise, but a leader has knowingly made the group need them; not in forgetful_
  BitSet remembering_;  // voters_ without forgetful_
  std::optional<core::Instant> halted_;
};

}  // namespace sim
