// `export`: converts a trace for other programs.
#include <csignal>
#include <iostream>
#include <memory>

#include "tools/cli/commands.hpp"
#include "tools/cli/input_place.hpp"
#include "tools/cli/output_place.hpp"
#include "tools/cli/trace_flags.hpp"
#include "tools/export/mermaid.hpp"
#include "tools/export/perfetto.hpp"
#include "tools/export/shiviz.hpp"
#include "tools/export/stretch.hpp"
#include "tools/trace/output_file.hpp"
#include "tools/trace/read/record_reader.hpp"

namespace tools {
namespace {

enum class Format : std::uint8_t { perfetto, shiviz, mermaid };

struct ExportOptions {
  std::string trace;
  Format format = Format::perfetto;
  std::string out;  // "": to stdout
  Wanted wanted;
  std::string around;          // an event; "": all
  std::size_t messages = 200;  // most in a diagram, and as many around the event
};

constexpr std::size_t kMostMessages = 100'000;

std::unique_ptr<Export> make_export(const ExportOptions& options, const sim::Scenario& scenario,
                                    const Selection& selection, Output out) {
  switch (options.format) {
    case Format::perfetto:
      return std::make_unique<PerfettoExport>(scenario, selection, std::move(out));
    case Format::shiviz:
      return std::make_unique<ShivizExport>(scenario, std::move(out));
    case Format::mermaid:
      return std::make_unique<MermaidExport>(scenario, selection, options.messages, std::move(out));
  }
  return nullptr;
}

// Passes the selected records on, then the time at which the trace ends.
void feed(RecordReader& reader, const Selection& selection, const Stretch& stretch, Export& to) {
  core::Instant end;
  for (std::size_t place = 0; reader.next() && !selection.past(reader.record()) && place <= stretch.last; ++place) {
    if (place < stretch.first || !selection.has(reader.record())) continue;
    to.on(reader.record());
    end = reader.record().at;
  }
  if (reader.end()) end = std::max(end, core::Instant{(*reader.end())["at"].get<std::int64_t>()});
  to.end(end);
}

// nullptr: to stdout.
std::unique_ptr<OutputFile> open_output(const ExportOptions& options) {
  if (options.out.empty() || options.out == "-") return nullptr;
  prepare_outputs({{"-o", options.out}}, {"the trace", {options.trace}});
  return std::make_unique<OutputFile>(options.out);
}

ExitCode export_trace(const ExportOptions& options) {
  std::optional<RereadableInput> twice;
  const std::string trace = options.around.empty() ? options.trace : twice.emplace(options.trace).path();
  RecordReader reader(trace);
  const Selection selection(options.wanted, reader.scenario());
  Stretch stretch;
  if (!options.around.empty()) stretch = stretch_around(options.around, options.wanted, trace, options.messages);
  const std::unique_ptr<OutputFile> file = open_output(options);
  if (file == nullptr) std::signal(SIGPIPE, SIG_DFL);  // `| head` may close the pipe early; that is no error
  const Output out = [&](std::string_view text) {
    if (file != nullptr)
      file->write(text);
    else
      std::cout << text;
  };
  feed(reader, selection, stretch, *make_export(options, reader.scenario(), selection, out));
  if (file != nullptr) file->commit();
  return ExitCode::held;
}

}  // namespace

void add_export(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<ExportOptions>();
  command.add_option("TRACE", options->trace, "A trace, as `run --trace` writes it")->required();
  add_choice(command, "--to", options->format,
             {{"perfetto", Format::perfetto}, {"shiviz", Format::shiviz}, {"mermaid", Format::mermaid}},
             "The format (a time is --until)")
      ->required();
  command.add_option("-o,--out", options->out, "The file to write; stdout if left out")->type_name("OUT");
  add_selection_flags(command, options->wanted, "--until");
  command.add_option("--around", options->around, "Only the messages around this event, as in n1:7")
      ->type_name("EVENT");
  add_number(command, "--messages", options->messages, {1, kMostMessages},
             "How many messages to show around an event, and at most in a diagram; 200 if left out");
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
      "Exit codes: 0 written, 2 bad usage, no trace of this version, or more messages than a diagram may have.");
  command.callback([options, &invocation] { invocation.exit_code = export_trace(*options); });
}

}  // namespace tools
