// The tables of the format: single messages and their types, and notes on steps.
#pragma once

#include <array>

#include "sim/scenario/format.hpp"
#include "sim/scenario/format_faults.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim::format {

// What travels on a link: a message of some type or, without one, the notice that the sender's process has died.
inline constexpr auto kSentTypes = [] {
  std::array<Word<std::optional<core::MessageType>>, core::kMessageTypes + 1> words{};
  for (std::size_t i = 0; i < core::kMessageTypes; ++i) {
    const auto type = static_cast<core::MessageType>(i);
    words[i] = {name_of(type), type};
  }
  words.back() = {"LINK_DOWN", std::nullopt};
  return words;
}();

// The same, for notes that nobody but the reader needs.
inline constexpr auto kSentNames = [] {
  std::array<Word<std::string_view>, kSentTypes.size()> words{};
  for (std::size_t i = 0; i < words.size(); ++i) words[i] = {kSentTypes[i].text, kSentTypes[i].text};
  return words;
}();

// Which message; but for what becomes of it.
void message_keys(auto&& fate, auto&& key, bool of_programs) {
  key("from", fate.link.from, OneNode{}, {.text = "The sender.", .examples = "n1", .needed = true});
  key("to", fate.link.to, OneNode{}, {.text = "The receiver.", .examples = "n2", .needed = true});
  const About type{
      .text = "The type of the message, as in traces. Of programs: the `type` in its body, or PROGRAM for any.",
      .examples = "PROMISE",
      .needed = true};
  of_programs ? key("type", fate.called, Text{}, type) : key("type", fate.type, kSentTypes, type);
  key("event", fate.event, Text{},
      {"With SUBMIT or ORDER: only messages that carry this single event of the workload count.", "b", "any"});
  key("nth", fate.nth, Whole{1}, {"Which one of them, counted from 1; or all that no other item names.", "50, all"});
}

inline constexpr auto kStepKinds = words_for(kPlannedKinds);
inline constexpr auto kStepTimers = words_for(kFired);

// But for the nodes of the step, whose keys depend on its kind.
inline constexpr auto step_keys = [](auto&& planned, auto&& key) {
  if (concerns_message(planned.step.kind))
    key("what", planned.what, kSentNames, {"The type of the message; a note for the reader."});
  if (can_be_cut(planned.step.kind))
    key("crash_after", planned.step.cut, Whole{1, UINT8_MAX},
        {"The node crashes after so many effects of the step.", "2"});
};

}  // namespace sim::format
