// What an item of `messages` means for a run: how long it acts, and how it is told.
#pragma once

#include <optional>
#include <string>

#include "sim/scenario/scenario.hpp"

namespace sim {

// "ORDER", "LINK_DOWN", or what the programs call the message.
std::string type_of(const MessageFate& item);

// Until when an item that strikes at `now` keeps messages from their receiver; no value: only at this instant.
std::optional<core::Instant> acts_until(const MessageFate& item, core::Instant now);

// It keeps all such messages back from `now` on, so its link is as bad as one that loses them.
inline bool troubles_link(const MessageFate& item, core::Instant now) {
  return item.nth == MessageFate::kAll && acts_until(item, now);
}

bool chooses_messages_by_event(const Scenario& scenario);

// "every ORDER from n3 to n1", "ORDER no. 2 from n3 to n1".
std::string messages_text(const MessageFate& item, const core::Config& group);

// "every ORDER from n3 to n1 is dropped", as it strikes at `now`.
std::string fate_text(const MessageFate& item, core::Instant now, const core::Config& group);

}  // namespace sim
