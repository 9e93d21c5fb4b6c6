// A list of names and their meanings below the flags of a command.
#pragma once

#include <sstream>
#include <string>

namespace tools {

// `all`: objects with a `name`. `meaning_of(object)` is wrapped beside the name.
template <class All, class Meaning>
std::string help_list(const std::string& title, const All& all, Meaning meaning_of) {
  constexpr std::size_t indent = 23, width = 120;
  std::string out = title + '\n';
  for (const auto& one : all) {
    std::string line = "  " + std::string{one.name};
    line.resize(indent, ' ');
    std::istringstream words(meaning_of(one));
    for (std::string word; words >> word; line += ' ' + word) {
      if (line.size() + 1 + word.size() <= width) continue;
      out += line + '\n';
      line = std::string(indent, ' ');
    }
    out += line + '\n';
  }
  return out;
}

}  // namespace tools
