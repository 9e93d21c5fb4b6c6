// Which single events of a scenario a message carries.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "core/message/message.hpp"
#include "core/trace/record.hpp"

namespace sim {

// Of the events in the message that have one. No value: its type carries no events.
inline std::optional<std::vector<std::string>> names_in(const core::Message& message, const core::EventNames& names) {
  std::vector<std::string> found;
  const auto add = [&](const core::EventRef& event) {
    if (const auto name = names.find(event->id); name != names.end()) found.push_back(name->second);
  };
  if (const auto* submit = std::get_if<core::Submit>(&message.body))
    std::ranges::for_each(submit->events, add);
  else if (const auto* order = std::get_if<core::Order>(&message.body))
    std::ranges::for_each(order->entries, add, &core::Entry::event);
  else
    return std::nullopt;
  return found;
}

}  // namespace sim
