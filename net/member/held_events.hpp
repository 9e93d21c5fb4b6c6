// Which delivered events each member has, by its answer to STATUS; and whether the group would lose one with a member.
#pragma once

#include <string>
#include <vector>

#include "net/member/delivered_events.hpp"

namespace tools {

constexpr std::size_t kMostListedGaps = 100;  // in a status

// By default it is a member that has not answered: it has nothing, and wants all.
struct HeldEvents {
  std::string name{};
  core::Seq first = 1, log_first = 1, last = 0;
  std::vector<EventRange> gaps{};
  bool fills_gaps = true;  // false: it has found that no voter has them
  bool stays = false;      // it has a vote, and nobody is about to take that away

  // Throws net::BadValue, and leaves the rest as it is.
  void read(const net::Json& status);
  [[nodiscard]] bool has(core::Seq seq) const { return seq >= first && seq <= last && !lacks(seq); }
  [[nodiscard]] bool lacks(core::Seq seq) const;
};

struct UnsharedEvent {
  core::Seq seq = 0;  // 0: there is none
  std::string wanted_by{};
};

// The first event of the leaver that no member has that stays, and that another member would copy. So events that the
// others have no room for hold nothing up.
UnsharedEvent first_unshared_event(const HeldEvents& leaver, const std::vector<HeldEvents>& others);

}  // namespace tools
