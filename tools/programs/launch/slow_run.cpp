#include "tools/programs/launch/slow_run.hpp"

#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <iostream>

#include "sim/judge/verdict/names.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/terminal.hpp"

namespace tools {

void SlowRunReport::on_sample(core::Instant now, const std::string& thread, std::string_view call) {
  constexpr std::uint64_t kLeastSamples = 200;  // with fewer, the time has gone elsewhere
  static std::atomic<bool> told = false;
  ++samples_;
  ++threads_[thread];
  ++calls_[thread][std::string{call}];
  const core::Duration real{std::chrono::nanoseconds{std::chrono::steady_clock::now() - start_}.count()};
  const core::Duration patience = core::Duration::s(now.ns < real.ns ? 3 : 10);
  if (real < patience || samples_ < kLeastSamples) return;
  if (told.exchange(true)) return;
  const auto most = [](const Samples& of) { return *std::ranges::max_element(of, {}, &Samples::value_type::second); };
  const auto [busiest, count] = most(threads_);
  if (Terminal::of(STDERR_FILENO).escapes) std::cerr << "\r\033[K";  // the line of progress
  const std::string commonest = most(calls_[busiest]).first;
  const bool polls_clock = commonest == "time" || commonest == "clock_gettime" || commonest == "gettimeofday";
  print_text(std::cerr, "slow run: " + sim::in_seconds(now) + " simulated in " + sim::in_seconds(real) +
                            "; the thread " + inert_text(busiest) + " makes most system calls (" +
                            std::to_string(100 * count / samples_) + "%), above all " + commonest +
                            "(); `run --calls NODE` lists them" +
                            (polls_clock ? ". A loop that watches the clock needs a sleep\n" : "\n"));
}

}  // namespace tools
