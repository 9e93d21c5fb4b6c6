#include "tools/base/status_line.hpp"
#include "tools/base/terminal.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdio>

namespace tools {
namespace {

constexpr std::chrono::milliseconds kOnTerminal{200};
constexpr const char* kClearLine = "\r\033[K";

}  // namespace

StatusLine::StatusLine(std::chrono::seconds interval)
    : terminal_(Terminal::of(STDERR_FILENO).escapes),
      interval_(terminal_ ? Clock::duration(kOnTerminal) : Clock::duration(interval)),
      next_(start_ + interval_) {}

void StatusLine::show(const std::string& text) {
  next_ = Clock::now() + interval_;
  // Of a line that the terminal has broken, only the last part would be cleared.
  const std::size_t columns = terminal_ ? Terminal::of(STDERR_FILENO).columns : 0;
  const std::string line = text.substr(
      0, columns == 0 || text.size() < columns ? text.size() : std::min(columns - 1, text.rfind(' ', columns - 1)));
  std::fprintf(stderr, "%s%s%s", terminal_ ? kClearLine : "", line.c_str(), terminal_ ? "" : "\n");
  std::fflush(stderr);
  shown_ = true;
}

void StatusLine::hide() {
  if (terminal_ && shown_) std::fputs(kClearLine, stderr);
  shown_ = false;
}

}  // namespace tools
