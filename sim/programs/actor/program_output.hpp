// What the programs of a run have said besides their messages.
#pragma once

#include <algorithm>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/step/effects.hpp"
#include "sim/kernel/state/warnings.hpp"
#include "sim/run/record/program_report.hpp"

namespace tools {

namespace program {
class Debugger;
}

struct ProgramOutput {
  struct LogLine {
    core::Member node = 0;
    core::Instant at;  // by the clock of the node
    std::string text;
  };
  std::vector<LogLine> log;                  // what they wrote to stderr
  std::vector<std::string> warnings;         // what could not be repeated or simulated; each once
  std::vector<sim::PrintedLine> printed;     // every line on stdout
  std::function<void(core::Member)> on_end;  // of a process, if set
  std::function<void()> on_step;             // before a process runs, if set; may throw, which ends the run
  std::shared_ptr<program::Warnings> of_machines = std::make_shared<program::Warnings>();  // come before `warnings`
  std::string calls_of;  // the node whose system calls go to `print_call`
  std::function<void(const std::string&)> print_call;
  std::function<void(const std::string& thread, std::string_view call)> sample_call;  // see ProgramOptions
  std::function<void(const LogLine&)> on_log;                                         // if set
  std::function<void(core::Member, const std::string&, core::Effects&)> observe;      // lines on stderr, if set
  program::Debugger* debugger = nullptr;
  bool stopped = false;  // no program runs any more: one has printed far too much

  static constexpr std::ptrdiff_t kStorm = 100'000;  // lines of all programs in a second
  static constexpr std::size_t kStormBytes = 128 << 20, kMostLog = 64 << 20, kEachLogLine = 64;
  std::size_t logged = 0, bytes_in_second = 0;
  core::Instant second;  // in which those bytes were printed: its begin

  void add_log(LogLine line) {
    if (on_log) on_log(line);
    log.push_back(std::move(line));
  }
  void count_printed(core::Instant now, std::size_t bytes) {
    if (now - second >= core::Duration::s(1)) second = now, bytes_in_second = 0;
    bytes_in_second += bytes;
  }
  // If each message causes two others, time does not get on any more.
  [[nodiscard]] bool is_storm(core::Instant now) const {
    return bytes_in_second > kStormBytes ||
           (std::ssize(printed) >= kStorm && now - (printed.end() - kStorm)->at < core::Duration::s(1));
  }

  void warn(const std::string& text) {
    constexpr std::size_t kMost = 50;
    if (warnings.size() < kMost && std::find(warnings.begin(), warnings.end(), text) == warnings.end())
      warnings.push_back(text);
  }
  void advise_on(std::string_view line) {
    if (line.find("not yet valid") != std::string_view::npos)
      warn("a certificate is newer than the simulated date; set a later one, as in `date: 2027-01-01`");
    if (line.find(": No module named ") != std::string_view::npos ||
        line.find(": can't open file '") != std::string_view::npos ||
        line.starts_with("Error: Could not find or load main class"))
      warn(
          "a script, module or class was not found; see that it is built. A node starts in an empty directory, unless "
          "a server has `copy: .`; otherwise give the path from {here}");
  }
  // Its last few lines. If it said more in its last moment, also how that began: Python names an error in the last
  // line, Go and Node.js in the first ones.
  [[nodiscard]] std::vector<std::string> last_words(core::Member node) const {
    constexpr std::ptrdiff_t most = 7, at_begin = 3;
    std::vector<std::string> words;
    std::ptrdiff_t at_end = 0;  // of them, how many it said in its last moment
    core::Instant last;
    for (auto line = log.rbegin(); line != log.rend() && (std::ssize(words) < most || line->at == last); ++line) {
      if (line->node != node) continue;
      if (words.empty()) last = line->at;
      if (line->at == last) ++at_end;
      words.push_back(line->text);
    }
    std::reverse(words.begin(), words.end());
    if (at_end <= most) return words;
    words.erase(words.begin() + at_begin, words.end() - (most - at_begin));
    words.insert(words.begin() + at_begin, "...");
    return words;
  }
};

}  // namespace tools
