#include "sim/programs/debug/stack_text.hpp"

#include <algorithm>

#include "sim/judge/verdict/names.hpp"

namespace tools::program {
namespace {

constexpr const char* kFrameIndent = "      ";

// Stacks with the same frames.
struct Group {
  Frames frames;
  std::vector<std::string> titles{};
};

void add_to(std::vector<Group>& groups, const std::string& title, const Frames& frames) {
  auto same = std::ranges::find(groups, frames, &Group::frames);
  if (same == groups.end()) same = groups.insert(groups.end(), {frames});
  same->titles.push_back(title);
}

// With Java's notes on the locks that they hold or wait for.
Frames own_frames(const Frames& frames, SourceLines& sources) {
  Frames own;
  bool is_own = false;
  for (const std::string& frame : frames) {
    if (!frame.starts_with("- ")) is_own = sources.is_own(frame);
    if (is_own) own.push_back(frame);
  }
  return own;
}

std::string group_text(const Group& group, std::size_t most_titles, SourceLines& sources) {
  std::string text;
  for (std::size_t i = 0; i < std::min(group.titles.size(), most_titles); ++i) text += "  " + group.titles[i] + "\n";
  if (group.titles.size() > most_titles)
    text += "  and " + std::to_string(group.titles.size() - most_titles) + " more\n";
  for (const std::string& frame : group.frames) text += sources.with_source(frame, kFrameIndent);
  return text;
}

std::string folded_text(const std::vector<Group>& places, std::size_t count, SourceLines& sources) {
  constexpr std::size_t kMostPlaces = 6;
  if (count == 0) return "";
  std::string text = "  " + sim::counted(count, "stack") + " folded" + (places.empty() ? "\n" : "; in your code:\n");
  for (std::size_t i = 0; i < std::min(places.size(), kMostPlaces); ++i)
    text += kFrameIndent + std::to_string(places[i].titles.size()) + " in " + sources.shown(places[i].frames[0]) + "\n";
  return text;
}

}  // namespace

bool has_own_frame(const Stacks::Stack& stack, SourceLines& sources) {
  return !own_frames(stack.frames, sources).empty();
}

std::string stacks_text(const std::vector<Stacks::Stack>& stacks, Shown shown, SourceLines& sources) {
  constexpr std::size_t kMostTitles = 3;
  const bool whole = shown == Shown::unabridged;
  const bool any_own = std::ranges::any_of(stacks, [&](const auto& one) { return has_own_frame(one, sources); });
  std::vector<Group> groups, places;
  std::size_t folded = 0;
  for (const Stacks::Stack& stack : stacks) {
    const Frames own = own_frames(stack.frames, sources);
    const bool is_wanted = shown == Shown::own ? !own.empty() || !any_own : shown == Shown::first && groups.empty();
    if (whole || is_wanted || stack.title.ends_with(" deadlock")) {
      add_to(groups, stack.title, whole || own.empty() ? stack.frames : own);
      continue;
    }
    ++folded;
    if (!own.empty()) add_to(places, stack.title, {own.front()});
  }
  std::string text;
  for (const Group& group : groups) text += group_text(group, whole ? SIZE_MAX : kMostTitles, sources);
  return text + folded_text(places, folded, sources);
}

}  // namespace tools::program
