#include "tools/runs/export/export_trace.hpp"

#include <csignal>
#include <iostream>
#include <memory>

#include "tools/base/input_place.hpp"
#include "tools/base/output_file.hpp"
#include "tools/base/output_place.hpp"
#include "tools/runs/export/mermaid.hpp"
#include "tools/runs/export/perfetto.hpp"
#include "tools/runs/export/shiviz.hpp"
#include "tools/runs/export/stretch.hpp"
#include "tools/runs/trace/read/record_reader.hpp"

namespace tools {
namespace {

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

}  // namespace

ExitCode export_trace(const ExportOptions& options) {
  std::optional<RereadableInput> twice;
  const std::string trace = options.around.empty() ? options.trace : twice.emplace(options.trace).path();
  RecordReader reader(trace);
  const Selection selection(options.wanted, reader.scenario());
  Stretch stretch;
  if (!options.around.empty()) stretch = stretch_around(options.around, options.wanted, trace, options.messages);
  if (options.around.empty())
    reader.skip_unless([&](const core::Record& record) { return selection.has_begun(record); });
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
  reader.warn_if_cut_off();
  return ExitCode::held;
}

}  // namespace tools
