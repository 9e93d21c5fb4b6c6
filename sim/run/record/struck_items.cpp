#include "sim/run/record/struck_items.hpp"

#include "sim/judge/verdict/names.hpp"
#include "sim/judge/verdict/verdict.hpp"
#include "sim/scenario/message_items.hpp"

namespace sim {

std::vector<std::uint32_t> StruckItems::on_sent(core::Link link, std::optional<core::MessageType> type,
                                                std::string_view called, std::span<const std::string> carried) {
  std::vector<std::uint32_t> first;
  const PlannedFate* const fate = fates_.next(link, type, called, carried);
  if (fate == nullptr) return first;
  for (const std::uint32_t item : {fate->item, fate->item_of_copy}) {
    if (item == PlannedFate::kNoItem || struck_[item]) continue;
    struck_[item] = true;
    first.push_back(item);
  }
  return first;
}

void StruckItems::add_note(Notes& notes) const {
  constexpr std::size_t kMostNamed = 3;
  std::string text;
  std::size_t missed = 0;
  for (std::size_t i = 0; i < struck_.size(); ++i) {
    if (struck_[i]) continue;
    ++missed;
    if (missed <= kMostNamed) text += "; " + why_it_missed(scenario_.messages[i]);
  }
  if (missed > kMostNamed) text += "; and " + std::to_string(missed - kMostNamed) + " more";
  if (missed > 0) notes.push_back(untested(std::string{kStruckNothing} + text));
}

std::string StruckItems::why_it_missed(const MessageFate& item) const {
  const std::uint64_t sent = fates_.counted(item);
  const std::string sender = Names{scenario_.group}.of(item.link.from);
  const std::string meant = "it means " + messages_text(item, scenario_.group) + ", but ";
  if (sent == 0) return meant + sender + " sent none there: check `from`, `to` and `type`";
  if (sent < item.nth) return meant + sender + " sent only " + std::to_string(sent) + " there";
  return meant + "other items come first";
}

}  // namespace sim
