// Prints lines to a file, such as stdout. Whoever reads them may be slow or hang, and must not hold up the node: lines
// that cannot be written at once are left to a thread. All others are out before print() returns, so that a killed node
// has printed what it has acknowledged.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace tools {

class LinePrinter {
 public:
  static constexpr std::size_t kMaxWaiting = 8 << 20;  // bytes

  explicit LinePrinter(int file);
  // Prints what waits, but gives up after a second in which nobody reads.
  ~LinePrinter();
  LinePrinter(const LinePrinter&) = delete;
  LinePrinter& operator=(const LinePrinter&) = delete;

  // Never waits. If too much is unread, lines are dropped until all of it was read. Returns what people should know,
  // once each: that lines are dropped, how many were, or that the file cannot be written; else nothing.
  std::string print(std::string_view line);

 private:
  struct Queue;

  std::shared_ptr<Queue> queue_;  // the thread's, too: it may hang longer than this exists
  std::uint64_t dropped_ = 0;     // since the last line that was not
  bool failure_told_ = false;
};

}  // namespace tools
