#include "sim/programs/actor/cause_of_end.hpp"

#include <algorithm>

#include "sim/base/text/excerpt.hpp"

namespace tools::program {

std::vector<std::string> recent_lines(const ProgramOutput& output, core::Member node, core::Instant now) {
  constexpr std::size_t kMost = 5'000;
  std::vector<std::string> lines;
  for (auto line = output.log.rbegin(); line != output.log.rend() && lines.size() < kMost; ++line) {
    if (line->node != node) continue;
    if (line->at + core::Duration::s(1) < now || line->text.starts_with(kSupervisorNotice)) break;
    lines.push_back(line->text);
  }
  std::ranges::reverse(lines);
  return lines;
}

sim::CrashCause cause_of_end(const ProgramOutput& output, core::Member node, core::Instant now,
                             const NodeProcess::End& end) {
  sim::CrashCause cause = sim::crash_cause(recent_lines(output, node, now));
  if (cause.frames.empty()) cause.frames = end.frames;
  if (cause.message.empty()) cause.other_lines = output.last_words(node);
  return cause;
}

std::string frames_text(const sim::CrashCause& cause) {
  std::string text;
  for (const std::string& frame : cause.frames) text += "\n  in " + cut(frame, 200);
  return text;
}

std::string other_lines_text(const sim::CrashCause& cause) {
  std::string text;
  for (const std::string& line : cause.other_lines) text += "\n  " + cut(line, 300);
  return text;
}

}  // namespace tools::program
