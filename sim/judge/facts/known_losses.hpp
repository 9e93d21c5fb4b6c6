// What each built-in node knows of the others' lost state, according to the records. A leader that relies on a member
// against this knowledge has no excuse if the group then halts.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/judge/verdict/bit_set.hpp"

namespace sim {

class KnownLosses {
 public:
  explicit KnownLosses(std::size_t members) : nodes_(members) {}

  void on_start(core::Member node);
  void on_loss(core::Member node);               // of its state; what it has told of an earlier one counts no more
  void on_detector(const core::Record& record);  // suspect, trust
  void on_message(const core::Record& record);   // uses the send and recv of RECOVER

  [[nodiscard]] const BitSet& suspected_by(core::Member node) const { return nodes_[node].suspected; }
  // Those of the forgetful members that the node suspects, or that have told it of their loss.
  [[nodiscard]] BitSet known_to(core::Member node, const BitSet& forgetful) const;

 private:
  static constexpr std::uint64_t kNoMessage = UINT64_MAX;

  struct Node {
    BitSet suspected;
    std::map<core::Member, std::uint64_t> asked_by;  // the number of the newest RECOVER from each
    std::uint64_t first_question = kNoMessage;       // its own first RECOVER since it last lost its state
  };

  std::vector<Node> nodes_;
};

}  // namespace sim
