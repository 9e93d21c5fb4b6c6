#include "net/member/node_log.hpp"

#include <algorithm>
#include "net/port/clock.hpp"

namespace tools {
namespace {

constexpr core::Duration kRepeatAfter = core::Duration::s(10);
constexpr std::size_t kMaxTexts = 20, kLongestText = 600;

}  // namespace

// A text may quote a stranger, who must neither fill the log, nor forge lines in it, nor control the terminal.
void ThrottledLog::operator()(std::string text) {
  if (text.size() > kLongestText) text.replace(kLongestText, text.size(), "...");
  std::ranges::replace_if(
      text, [](unsigned char c) { return c < ' ' || c == 0x7F; }, '?');
  const core::Instant now = net::machine_time();
  std::erase_if(recent_, [&](const auto& entry) { return now - entry.second > kRepeatAfter; });
  if (recent_.contains(text)) return;
  if (recent_.size() >= kMaxTexts) return void(++dropped_);
  recent_.emplace(text, now);
  log_(text);
  if (const std::uint64_t dropped = std::exchange(dropped_, 0); dropped > 0)
    log_("has not logged " + std::to_string(dropped) + " more of this kind");
}

}  // namespace tools
