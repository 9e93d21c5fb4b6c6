// The flags of `export`.
#include <memory>

#include "tools/cli/later_commands.hpp"
#include "tools/cli/trace_flags.hpp"
#include "tools/runs/export/export_trace.hpp"

namespace tools {
namespace {

constexpr std::size_t kMostMessages = 100'000;

}  // namespace

void add_export(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<ExportOptions>();
  command.add_option("TRACE", options->trace, "A trace, as `run --trace` writes it")->required();
  add_choice(command, "--to", options->format,
             {{"perfetto", Format::perfetto}, {"shiviz", Format::shiviz}, {"mermaid", Format::mermaid}},
             "The output format (for an end time, use --until)")
      ->required();
  command.add_option("-o,--out", options->out, "The file to write (default: stdout)")->type_name("OUT");
  add_selection_flags(command, options->wanted, "--until");
  command.add_option("--around", options->around, "Only the messages around this event, as in n1:7")
      ->type_name("EVENT");
  add_number(command, "--messages", options->messages, {1, kMostMessages},
             "How many messages to show around an event, and at most in a diagram (default: 200)");
  command.footer(
      "perfetto  for ui.perfetto.dev: nodes as processes, messages as arrows, roles, faults and counters; any size\n"
      "shiviz    for the ShiViz page: the records of each node with vector clocks. The page needs seconds for 10,000\n"
      "          records and does not finish with 100,000, so select a part\n"
      "mermaid   a sequence diagram as text for Markdown pages; heartbeats are counted, not drawn\n"
      "Examples:\n"
      "  bellwether export run.jsonl --to perfetto -o run.json\n"
      "  bellwether export run.jsonl --to shiviz --from 11s --until 12s > run.log\n"
      "  bellwether export run.jsonl --to mermaid --around n1:7 --messages 40\n"
      "  bellwether export run.jsonl --to mermaid --from 11900ms --until 12s --nodes n4,n5\n"
      "Exit codes: 0 written, 2 bad usage, not a trace of this version, or more messages than a diagram may have.");
  command.callback([options, &invocation] { invocation.exit_code = export_trace(*options); });
}

}  // namespace tools
