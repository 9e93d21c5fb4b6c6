#include "tools/maelstrom/judging_command.hpp"

#include <sstream>

#include "sim/process/computer/terminal_text.hpp"
#include "sim/record/recorder.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/text/excerpt.hpp"

namespace tools {

JudgingCommand::JudgingCommand(ComputerRun run)
    : run_{std::move(run)}, path_{"trace.jsonl"}, trace_{run_.directory / path_, run_} {
  run_.parts.recorder.add_sink(trace_);
}

// Its arguments are relative paths, so that what it prints is the same in each run.
void JudgingCommand::judge() {
  constexpr int kMostLines = 12;
  trace_.close();
  std::vector<std::string> words = sim::parse_command(run_.scenario.servers->command).value.value();
  words.push_back(path_);
  for (const core::MemberInfo& member : run_.scenario.group.members) words.push_back(member.name);
  const CommandResult result = run_command(words, run_.directory, run_.output.on_step);
  if (result.code == 0) return;

  core::Details details{"command", "it ends with exit code " + std::to_string(result.code)};
  std::istringstream lines{result.output};
  std::string line;
  for (int i = 0; i < kMostLines && std::getline(lines, line); ++i)
    details.detail += (i == 0 ? ": " : "\n  ") + cut(program::plain_text(line), 300);
  // `shrink` keeps to the exit code and to how the output begins.
  details.fact = std::to_string(result.code) + result.output.substr(0, result.output.find_first_of(":\n0123456789"));
  const core::Record record{.kind = core::Kind::violation, .node = 0, .more = &details};
  run_.parts.recorder.on(record);
}

}  // namespace tools
