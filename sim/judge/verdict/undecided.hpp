// What a run of programs or servers must still find out before `no-recovery` and `available_within` are decided.
#pragma once

#include <compare>
#include <set>
#include <string>

#include "core/base/ids.hpp"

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
  bool waits = false;               // it is too early to ask them
  bool awaits_calm = false;         // there will be questions if the faults in force end
  bool needs_good_network = false;  // slow or lossy links would excuse any outage
};

}  // namespace sim
