#include "sim/programs/output/common_lines.hpp"

#include <functional>
#include <ranges>

#include "sim/base/text/excerpt.hpp"
#include "sim/base/text/words.hpp"

namespace sim {

void CommonLines::add(const std::string& line) {
  constexpr std::size_t kMostKinds = 1'000;
  constexpr std::size_t kLongest = 160;
  if (trimmed(line).empty()) return;
  const std::string example = tools::cut(line, kLongest);
  std::string shape;
  for (const auto part : std::views::split(example, ' ')) {
    const std::string_view word{part.begin(), part.end()};
    shape.append(word.find_first_of("0123456789") == std::string_view::npos ? word : "#").push_back(' ');
  }
  if (kinds_.size() < kMostKinds || kinds_.contains(shape))
    ++kinds_.try_emplace(shape, Kind{example}).first->second.count;
}

std::string CommonLines::text() const {
  constexpr std::size_t kShown = 10;
  std::multimap<std::uint64_t, std::string, std::greater<>> by_count;
  for (const auto& [shape, kind] : kinds_) by_count.emplace(kind.count, kind.example);
  std::string text;
  for (const auto& [count, example] : by_count | std::views::take(kShown))
    text += "\n  " + counted(count, "line") + " like: " + example;
  return text;
}

}  // namespace sim
