// Follows which items of `messages` have struck a message.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/hardware/network/planned_fates.hpp"
#include "sim/judge/verdict/note.hpp"

namespace sim {

class StruckItems {
 public:
  // REQUIRES: the scenario outlives it.
  explicit StruckItems(const Scenario& scenario)
      : scenario_{scenario}, fates_{scenario.messages}, struck_(scenario.messages.size()) {}

  [[nodiscard]] bool empty() const { return struck_.empty(); }
  // As PlannedFates::next(). Returns the places of the items for which this is the first message.
  std::vector<std::uint32_t> on_sent(core::Link link, std::optional<core::MessageType> type, std::string_view called,
                                     std::span<const std::string> carried);
  // For the verdict, if some items have struck nothing.
  void add_note(Notes& notes) const;

 private:
  [[nodiscard]] std::string why_it_missed(const MessageFate& item) const;

  const Scenario& scenario_;
  PlannedFates fates_;
  std::vector<bool> struck_;  // by item
};

constexpr std::string_view kStruckNothing = "an item of `messages` struck nothing";

}  // namespace sim
