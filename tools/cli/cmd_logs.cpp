// The flags of `logs`.
#include <memory>

#include "tools/cli/base/help_list.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/cli/trace_flags.hpp"
#include "tools/runs/export/print_log.hpp"
#include "tools/runs/export/text_log.hpp"
#include "tools/runs/trace/record_kinds.hpp"

namespace tools {
namespace {

std::set<core::Kind> kinds_of(const std::string& flag, const std::string& list) {
  if (list.empty()) return {};
  sim::Words known;
  for (std::size_t kind = 0; kind < core::kKinds; ++kind)
    known.emplace_back(core::name_of(static_cast<core::Kind>(kind)));
  std::set<core::Kind> kinds;
  for (const std::string& word : words_of(list)) {
    const auto found = std::find(known.begin(), known.end(), word);
    if (found == known.end())
      wrong_usage(flag + ": unknown kind of record " + sim::quoted(word) + sim::hint(word, known));
    kinds.insert(static_cast<core::Kind>(found - known.begin()));
  }
  return kinds;
}

}  // namespace

void add_logs(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<LogsOptions>();
  command.add_option("TRACE", options->trace, "A trace, as `run --trace` writes it")->required();
  command.add_flag("--columns", options->columns, "One column for each node");
  add_selection_flags(command, options->wanted, "--until,--to");
  add_flag_with(command, "--kinds", "A,B", "Only records of these kinds, as in role,deliver",
                [options](const std::string& flag, const std::string& text) { options->kinds = kinds_of(flag, text); });
  command.add_flag("--heartbeats", options->heartbeats, "Show heartbeats, too");
  add_number(command, "--width", options->width, {TextLog::kLeastWidth, TextLog::kMostWidth},
             "Characters per line (default: the terminal's width)");
  command.footer(
      "Examples:\n"
      "  bellwether logs run.jsonl --columns | less\n"
      "  bellwether logs run.jsonl --columns --from 11s --to 13s --nodes n3,n4,n5\n"
      "  bellwether logs run.jsonl --kinds role,leader,crash,fault      who led when\n"
      "Exit codes: 0 printed, 2 bad usage, or not a trace of this version.");
  command.footer([] {
    return help_list("Kinds of records:", record_kinds(), [](const RecordKind& kind) { return kind.meaning; });
  });
  command.callback([options, &invocation] { invocation.exit_code = print_log(*options); });
}

}  // namespace tools
