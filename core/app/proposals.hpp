// The events that a node has submitted for its applications and that are not decided yet. They keep it from proposing
// the same thing again meanwhile.
#pragma once

#include <algorithm>
#include <map>
#include <string>

#include "core/event/submission.hpp"

namespace core {

struct Proposal {
  std::string about;  // its subject; there is at most one undecided proposal for each
  std::string takes;  // a resource that it allocates; empty: none
  Submission event;
};

class Proposals {
 public:
  [[nodiscard]] bool has(const std::string& about) const { return under_way_.contains(about); }
  // How many of them allocate this resource.
  [[nodiscard]] std::int64_t that_take(const std::string& resource) const {
    return std::count_if(under_way_.begin(), under_way_.end(),
                         [&](const auto& p) { return p.second.takes == resource; });
  }

  void add(const Proposal& proposal, std::uint64_t number) { under_way_[proposal.about] = {number, proposal.takes}; }
  // This node's own events up to this number are decided.
  void remove_decided(std::uint64_t number) {
    std::erase_if(under_way_, [&](const auto& entry) { return entry.second.number <= number; });
  }

  static void fields(auto& m, auto&& visit) { visit("under_way", m.under_way_); }

 private:
  struct UnderWay {
    std::uint64_t number = 0;  // of the event, among those of this node
    std::string takes;
    static void fields(auto& m, auto&& visit) { visit("number", m.number), visit("takes", m.takes); }
  };
  std::map<std::string, UnderWay> under_way_;
};

}  // namespace core
