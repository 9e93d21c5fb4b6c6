#include "net/member/held_events.hpp"

#include <algorithm>
#include <set>

#include "net/wire/json_value.hpp"

namespace tools {

void HeldEvents::read(const net::Json& status) {
  HeldEvents held{.name = name,
                  .first = status.contains("history_first") ? net::number_at(status, "history_first") : 1,
                  .log_first = net::number_at(net::field_at(status, "log"), "first"),
                  .last = net::number_at(status, "delivered"),
                  .fills_gaps = !net::truth_at(status, "history_complete"),
                  .stays = stays};
  for (const net::Json& gap : net::list_at(status, "history_gaps", kMostListedGaps))
    held.gaps.push_back({net::number_at(gap, "first"), net::number_at(gap, "last")});
  *this = std::move(held);
}

bool HeldEvents::lacks(core::Seq seq) const {
  return std::ranges::any_of(gaps, [&](EventRange gap) { return seq >= gap.first && seq <= gap.last; });
}

UnsharedEvent first_unshared_event(const HeldEvents& leaver, const std::vector<HeldEvents>& others) {
  // Such an event comes first where the leaver begins to have events, or another member ceases to.
  std::set<core::Seq> candidates{leaver.first};
  for (const EventRange gap : leaver.gaps) candidates.insert(gap.last + 1);
  for (const HeldEvents& other : others) {
    candidates.insert(other.last + 1);
    for (const EventRange gap : other.gaps) candidates.insert(gap.first);
    // A full list of gaps may be cut off, so the member may lack any event: wait until it has filled some.
    if (other.gaps.size() == kMostListedGaps && other.fills_gaps) return {other.gaps.front().first, other.name};
  }
  for (const core::Seq seq : candidates) {
    const auto keeps = [&](const HeldEvents& other) { return other.stays && other.has(seq); };
    // A member that is behind the leaver's log gets a snapshot, and copies the events afterwards.
    const auto wants = [&](const HeldEvents& other) {
      return seq > other.last ? seq < leaver.log_first : other.fills_gaps && other.lacks(seq);
    };
    if (!leaver.has(seq) || std::ranges::any_of(others, keeps)) continue;
    if (const auto other = std::ranges::find_if(others, wants); other != others.end()) return {seq, other->name};
  }
  return {};
}

}  // namespace tools
