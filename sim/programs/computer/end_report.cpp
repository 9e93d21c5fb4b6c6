#include "sim/programs/computer/end_report.hpp"

#include <algorithm>
#include <csignal>

#include "sim/programs/actor/program_actor.hpp"

namespace tools::program {

bool is_crash_signal(int signal) {
  return std::ranges::count(std::array{SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE, SIGSEGV, SIGSYS}, signal) > 0;
}

EndReport report_end(const NodePrograms& node, const ServerPlan::Command& command, const NodeProcess::End& end) {
  const ProgramOutput& output = node.site.run.output;
  const std::string program = std::filesystem::path{command.front()}.filename();
  const sim::CrashCause cause = cause_of_end(output, node.self, node.site.now(), end);
  EndReport report;
  report.summary =
      program + " on " + node.computer.name() + " " + way_of(end) + " at " + sim::in_seconds(node.site.now());
  if (!end.place.empty()) report.summary += " in " + end.place;
  if (!cause.message.empty()) report.summary += ": " + cause.text();
  for (const std::string& call : end.refused)
    report.summary += (&call == end.refused.data() ? "; the simulator had refused it " : ", ") + call + "()";
  report.output = frames_text(cause);
  const std::string gap = cause.frames.empty() ? "; " : "\n  ";
  if (!cause.other_lines.empty())
    report.output += gap + (cause.message.empty() ? "the end of the node's output:" : "the node's other last lines:") +
                     other_lines_text(cause);
  else if (cause.message.empty())
    report.output += gap + "it printed nothing";
  report.signature = end.place.empty() ? cause.signature() : end.place;
  if (report.signature.empty()) report.signature = program + " " + way_of(end);
  return report;
}

}  // namespace tools::program
