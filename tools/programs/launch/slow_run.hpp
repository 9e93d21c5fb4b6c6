// Says on stderr which thread makes most system calls, once a run has proved slow. Each call takes real time.
#pragma once

#include <chrono>
#include <map>
#include <string>
#include <string_view>

#include "core/base/time.hpp"

namespace tools {

class SlowRunReport {
 public:
  // Prints at most once for all runs of a command.
  void on_sample(core::Instant now, const std::string& thread, std::string_view call);

 private:
  using Samples = std::map<std::string, std::uint64_t>;

  std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
  std::uint64_t samples_ = 0;
  Samples threads_;
  std::map<std::string, Samples> calls_;  // by thread
};

}  // namespace tools
