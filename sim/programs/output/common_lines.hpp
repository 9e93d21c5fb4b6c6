// The kinds of line that the nodes print most, for a user who has to write a pattern.
#pragma once

#include <cstdint>
#include <map>
#include <string>

namespace sim {

class CommonLines {
 public:
  void add(const std::string& line);
  // An example of each kind, indented on a line of its own; "": there is no line.
  [[nodiscard]] std::string text() const;

 private:
  struct Kind {
    std::string example;
    std::uint64_t count = 0;
  };

  std::map<std::string, Kind> kinds_;  // by their text without the words that have digits
};

}  // namespace sim
