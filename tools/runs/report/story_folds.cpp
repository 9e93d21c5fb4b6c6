#include "tools/runs/report/story_folds.hpp"

#include <algorithm>
#include <set>

namespace tools {
namespace {

constexpr std::size_t kFirstLines = 20, kLastLines = 8, kMinorLines = 6;  // that a long story keeps

constexpr std::ptrdiff_t kFewRepeats = 24;
constexpr std::size_t kLeastStretch = 4;  // a shorter one is not worth the mark of its absence

std::vector<bool> lines_that_stay(std::span<const StoryLine> lines) {
  const bool are_few = std::ranges::count(lines, Stays::if_few, &StoryLine::stays) <= kFewRepeats;
  std::vector<bool> stays;
  std::set<core::Kind> kinds;
  for (const StoryLine& line : lines) {
    const bool is_first = kinds.insert(line.kind).second;
    stays.push_back(is_first || line.stays >= (are_few ? Stays::if_few : Stays::always));
  }
  return stays;
}

}  // namespace

std::vector<Fold> folds_of(std::span<const StoryLine> lines) {
  std::vector<Fold> folds(lines.size(), Fold::shown);
  if (lines.size() <= kFirstLines + kLastLines + 1) return folds;
  const std::vector<bool> stays = lines_that_stay(lines);
  std::vector<std::size_t> rest;
  std::size_t minor = 0;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (lines[i].minor && ++minor > kMinorLines && !stays[i])
      folds[i] = Fold::minor;
    else
      rest.push_back(i);
  }
  for (std::size_t first = kFirstLines, end = first; first < rest.size(); first = ++end) {
    while (end + kLastLines < rest.size() && !stays[rest[end]]) ++end;
    if (end - first < kLeastStretch) continue;
    for (std::size_t k = first; k < end; ++k) folds[rest[k]] = Fold::middle;
  }
  return folds;
}

}  // namespace tools
