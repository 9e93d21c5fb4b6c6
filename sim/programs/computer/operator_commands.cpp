#include "sim/programs/computer/operator_commands.hpp"

#include "sim/base/text/excerpt.hpp"
#include "sim/programs/actor/program_actor.hpp"
#include "sim/programs/computer/terminal_text.hpp"

namespace tools::program {

OperatorCommands::~OperatorCommands() {
  for (const Running& command : running_)
    if (command.awaits_line)
      node_.site.notes.insert(sim::untested("`prints` of " + name_of(command) + ", since the node went down first"));
}

std::string OperatorCommands::name_of(const Running& command) const {
  return "`" + cut(command.run.command, 120) + "` on " + node_.computer.name();
}

void OperatorCommands::start(core::Instant now, const sim::RunCommand& run, core::Member subject) {
  running_.push_back(
      {node_.start(command_for(node_.site.run.scenario, subject, run.command), now, false), run, !run.prints.empty()});
}

void OperatorCommands::take(Running& command, const std::vector<std::string>& lines, core::Effects& out) {
  constexpr std::size_t kMostKept = 600;
  node_.log(lines, out);
  for (const std::string& raw : lines) {
    const std::string line = plain_text(raw);
    if (command.printed.size() < kMostKept)
      command.printed += "\n  " + (line.empty() ? "(an empty line)" : cut(line, 200));
    if (!command.awaits_line || !node_.site.fault_patterns.matches(command.run.prints, node_.self, line)) continue;
    command.awaits_line = false;
    ++node_.site.checked_outputs;
  }
}

void OperatorCommands::after_run(core::Effects& out) {
  for (Running& command : running_) {
    take(command, node_.take_printed(*command.process, out), out);
    for (const LogLine& line : command.process->take_log()) take(command, {line.text}, out);
    const std::optional<NodeProcess::End> end = command.process->ended();
    if (!end) continue;
    if (command.awaits_line)
      report_missing(command, way_of(*end), out);
    else if (command.run.prints.empty() && !command.run.who.empty() && (end->code != 0 || end->signal != 0))
      node_.site.run.output.warn(name_of(command) + " " + way_of(*end) + "; --store DIR keeps its output");
  }
  running_.remove_if([](const Running& command) { return command.process->ended().has_value(); });
}

void OperatorCommands::end(core::Effects& out) {
  for (Running& command : running_) {
    take(command, command.process->take_all_printed(), out);
    if (std::exchange(command.awaits_line, false)) report_missing(command, "has not ended", out);
  }
}

void OperatorCommands::report_missing(const Running& command, const std::string& how, core::Effects& out) const {
  ++node_.site.checked_outputs;
  node_.site.missed_output = true;
  out.fact({.kind = core::Kind::violation, .node = node_.self},
           core::Details{.text = "not-printed",
                         .detail = name_of(command) + " " + how + ", and no line matches '" + command.run.prints +
                                   "'; it printed" + (command.printed.empty() ? " nothing" : ":" + command.printed),
                         .fact = command.run.prints + " " + how});
}

}  // namespace tools::program
