#include "sim/scenario/message_items.hpp"

#include <algorithm>

#include "core/group/names.hpp"
#include "sim/scenario/units.hpp"

namespace sim {

std::string type_of(const MessageFate& item) {
  if (!item.called.empty()) return item.called;
  return item.type ? std::string{name_of(*item.type)} : "LINK_DOWN";
}

std::optional<core::Instant> acts_until(const MessageFate& item, core::Instant now) {
  const core::Instant arrival = core::Instant{} + item.at;
  if (item.what == MessageFate::What::arrive && arrival > now) return arrival;
  if (item.what == MessageFate::What::drop && item.nth == MessageFate::kAll) return core::Instant::never();
  return std::nullopt;
}

bool chooses_messages_by_event(const Scenario& scenario) {
  return std::ranges::any_of(scenario.messages, [](const MessageFate& item) { return !item.event.empty(); });
}

std::string messages_text(const MessageFate& item, const core::Config& group) {
  const std::string which =
      item.nth == MessageFate::kAll ? "every " + type_of(item) : type_of(item) + " no. " + std::to_string(item.nth);
  return which + (item.event.empty() ? "" : " with " + item.event) + " from " + core::name_of(group, item.link.from) +
         " to " + core::name_of(group, item.link.to);
}

std::string fate_text(const MessageFate& item, core::Instant now, const core::Config& group) {
  const std::string messages = messages_text(item, group);
  if (item.what == MessageFate::What::drop) return messages + " is dropped";
  const bool is_copy = item.what == MessageFate::What::copy;
  if (core::Instant{} + item.at <= now)
    return messages + (is_copy ? " arrives again" : " arrives") + " at once, since " + show(item.at) + " is past";
  return messages + (is_copy ? " arrives again at " : " is delayed until ") + show(item.at);
}

}  // namespace sim
