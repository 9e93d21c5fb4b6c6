#include "sim/hardware/network/planned_fates.hpp"

#include <algorithm>
#include <tuple>

namespace sim {
namespace {

// Without a type: notices of broken connections.
std::uint64_t key_of(core::Link link, std::optional<core::MessageType> type) {
  const std::uint64_t number = type ? static_cast<std::uint64_t>(*type) : core::kMessageTypes;
  return std::uint64_t{link.from} << 24 | std::uint64_t{link.to} << 8 | number;
}

std::uint64_t key_of(const MessageFate& fate) {
  return key_of(fate.link, fate.type);
}

void add(const MessageFate& prescribed, std::uint32_t item, PlannedFate& fate) {
  using What = MessageFate::What;
  (prescribed.what == What::copy ? fate.item_of_copy : fate.item) = item;
  if (prescribed.what == What::drop) fate.drop = true;
  if (prescribed.what == What::arrive) fate.at = core::Instant{} + prescribed.at;
  if (prescribed.what == What::copy) fate.copy = core::Instant{} + prescribed.at;
}

}  // namespace

PlannedFates::PlannedFates(const std::vector<MessageFate>& fates) {
  std::vector<const MessageFate*> sorted;
  for (const MessageFate& fate : fates) sorted.push_back(&fate);
  std::sort(sorted.begin(), sorted.end(), [](const MessageFate* a, const MessageFate* b) {
    return std::tuple{key_of(*a), a->lane(), a->nth} < std::tuple{key_of(*b), b->lane(), b->nth};
  });
  for (const MessageFate* fate : sorted) {
    const bool new_lane = lanes_.empty() || lanes_.back().key != key_of(*fate) || lanes_.back().called != fate->lane();
    if (new_lane)
      lanes_.push_back(
          {.key = key_of(*fate), .called = fate->lane(), .sent = 0, .next = planned_.size(), .end = planned_.size()});
    Lane& lane = lanes_.back();
    const auto item = static_cast<std::uint32_t>(fate - fates.data());
    if (fate->nth == MessageFate::kAll) {
      add(*fate, item, lane.others ? *lane.others : lane.others.emplace());
      continue;
    }
    if (lane.next == lane.end || planned_.back().nth != fate->nth) planned_.push_back({.nth = fate->nth, .fate = {}});
    add(*fate, item, planned_.back().fate);
    lane.end = planned_.size();
  }
}

// An item for the program's own type, or for an event, comes before one for all such messages.
const PlannedFate* PlannedFates::next(core::Link link, std::optional<core::MessageType> type, std::string_view called,
                                      std::span<const std::string> carried) {
  const PlannedFate* const of_any = next_in_lane(key_of(link, type), {});
  const PlannedFate* own = called.empty() ? nullptr : next_in_lane(key_of(link, type), called);
  for (const std::string& event : carried)
    if (const PlannedFate* const of_event = next_in_lane(key_of(link, type), event); own == nullptr) own = of_event;
  return own != nullptr ? own : of_any;
}

std::uint64_t PlannedFates::counted(const MessageFate& item) const {
  return lanes_.at(lane_of(key_of(item), item.lane())).sent;
}

std::size_t PlannedFates::lane_of(std::uint64_t key, std::string_view called) const {
  const auto lane = std::lower_bound(lanes_.begin(), lanes_.end(), key, [&](const Lane& known, std::uint64_t wanted) {
    return known.key != wanted ? known.key < wanted : known.called < called;
  });
  const bool found = lane != lanes_.end() && lane->key == key && lane->called == called;
  return found ? static_cast<std::size_t>(lane - lanes_.begin()) : lanes_.size();
}

const PlannedFate* PlannedFates::next_in_lane(std::uint64_t key, std::string_view called) {
  const std::size_t index = lane_of(key, called);
  if (index == lanes_.size()) return nullptr;
  Lane* const lane = &lanes_[index];
  ++lane->sent;
  if (lane->next == lane->end || planned_[lane->next].nth != lane->sent) return lane->others ? &*lane->others : nullptr;
  return &planned_[lane->next++].fate;
}

}  // namespace sim
