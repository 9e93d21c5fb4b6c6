// Reads lines from a pipe or a file, for use with poll(2).
#pragma once

#include <optional>
#include <string>

namespace tools {

class LineSource {
 public:
  explicit LineSource(int descriptor) : descriptor_{descriptor} {}

  [[nodiscard]] int descriptor() const { return descriptor_; }
  [[nodiscard]] bool ended() const { return ended_; }  // everything has been read
  void read();                                         // waits for some bytes, or the end
  // The next line. The last one may have no line end.
  std::optional<std::string> next_line();

 private:
  static constexpr std::size_t kKeptOfLine = 2 << 20;  // bytes; more than any reader takes, so that it refuses the line

  int descriptor_;
  std::string bytes_;
  std::size_t at_ = 0;
  bool ended_ = false;
};

}  // namespace tools
