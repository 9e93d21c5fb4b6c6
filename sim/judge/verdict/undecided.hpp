// What the judge tells the overtime of programs and servers: how the faults have left them, and what is still open.
#pragma once

#include <compare>
#include <set>
#include <string>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/judge/verdict/bit_set.hpp"

namespace sim {

// Does this node answer a request of this type?
struct Question {
  core::Member node = core::kNobody;
  std::string type;
  std::string key{};  // a whole number; "": any

  friend auto operator<=>(const Question&, const Question&) = default;
};
using Questions = std::set<Question>;

struct Undecided {
  Questions questions;
  bool needs_time = false;  // for something that no request can hasten

  [[nodiscard]] bool any() const { return needs_time || !questions.empty(); }
};

// It changes when a fault ends in overtime.
struct Aftermath {
  std::vector<BitSet> parts;  // of the running nodes; those of each are connected
  BitSet judged;              // the nodes that must recover
  core::Instant since;        // the last disturbance
  core::Duration allowed;     // for so long their requests may fail
  bool owes_service = false;  // after that, they violate `no-recovery`
};

// For so long the nodes must have agreed on their leader without a break. Some that flap for ever do for 3 s.
constexpr core::Duration kSteadyAgreement = core::Duration::s(10);

}  // namespace sim
