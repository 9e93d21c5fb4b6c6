// Lists that are written as one text, as in flags: "partition,kill".
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace sim {

// Commas and white space separate the words.
inline std::vector<std::string> listed_words(std::string_view text) {
  constexpr std::string_view kBetween = ", \t\r\n";
  std::vector<std::string> words;
  for (std::size_t at = text.find_first_not_of(kBetween); at != std::string_view::npos;) {
    const std::size_t end = std::min(text.find_first_of(kBetween, at), text.size());
    words.emplace_back(text.substr(at, end - at));
    at = text.find_first_not_of(kBetween, end);
  }
  return words;
}

}  // namespace sim
