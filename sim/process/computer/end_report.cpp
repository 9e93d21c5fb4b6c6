#include "sim/process/computer/end_report.hpp"

#include <algorithm>
#include <csignal>

#include "sim/observe/crash_cause.hpp"
#include "sim/process/program_actor.hpp"
#include "sim/text/excerpt.hpp"

namespace tools::program {

bool is_crash_signal(int signal) {
  return std::ranges::count(std::array{SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE, SIGSEGV, SIGSYS}, signal) > 0;
}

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

EndReport report_end(const NodePrograms& node, const ServerPlan::Command& command, const NodeProcess::End& end) {
  const ProgramOutput& output = node.site.run.output;
  const std::string program = std::filesystem::path{command.front()}.filename();
  const sim::CrashCause cause = sim::crash_cause(recent_lines(output, node.self, node.site.now()));
  EndReport report;
  report.summary =
      program + " on " + node.computer.name() + " " + way_of(end) + " at " + sim::in_seconds(node.site.now());
  if (!end.place.empty()) report.summary += " in " + end.place;
  if (!cause.message.empty()) report.summary += ": " + cause.text();
  for (const std::string& call : end.refused)
    report.summary += (&call == end.refused.data() ? "; the simulator had refused it " : ", ") + call + "()";
  const std::vector<std::string> lines = output.last_words(node.self);
  report.output = lines.empty() ? "; it printed nothing" : "; the end of the node's output:";
  for (const std::string& line : lines) report.output += "\n  " + cut(line, 300);
  report.signature = end.place.empty() ? cause.signature() : end.place;
  if (report.signature.empty()) report.signature = program + " " + way_of(end);
  return report;
}

}  // namespace tools::program
