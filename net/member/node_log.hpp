// Where a node writes texts for people: its stderr.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>

#include "core/base/time.hpp"

namespace tools {

using Log = std::function<void(const std::string&)>;

// Drops a text that it has passed on less than ten seconds ago. Whoever sends nonsense may be the reason of many texts:
// of different ones, 20 pass in that time.
class ThrottledLog {
 public:
  explicit ThrottledLog(Log log) : log_{std::move(log)} {}
  void operator()(std::string text);

 private:
  Log log_;
  std::map<std::string, core::Instant> recent_;  // texts, and when they were passed on
  std::uint64_t dropped_ = 0;                    // different ones, since the last that was passed on
};

}  // namespace tools
