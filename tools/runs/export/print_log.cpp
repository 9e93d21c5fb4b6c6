#include "tools/runs/export/print_log.hpp"

#include <algorithm>
#include <csignal>
#include <iostream>

#include "tools/runs/export/text_log.hpp"
#include "tools/runs/trace/read/record_reader.hpp"

namespace tools {
namespace {

std::size_t width_of_terminal() {
  constexpr std::size_t kUsual = 80;
  const std::size_t columns = Style::of_stdout().columns;
  return columns == 0 ? kUsual : std::clamp(columns, TextLog::kLeastWidth, TextLog::kMostWidth);
}

}  // namespace

ExitCode print_log(const LogsOptions& options) {
  RecordReader reader(options.trace);
  const Selection selection(options.wanted, reader.scenario());
  TextLog log(reader.scenario(), selection.members(),
              {.columns = options.columns,
               .width = options.width == 0 ? width_of_terminal() : options.width,
               .heartbeats = options.heartbeats,
               .kinds = options.kinds,
               .style = Style::of_stdout()});
  reader.skip_unless([&](const core::Record& record) {
    const bool is_of_kind = options.kinds.empty() || options.kinds.contains(record.kind);
    return selection.past(record) || (selection.has_begun(record) && is_of_kind);
  });
  std::signal(SIGPIPE, SIG_DFL);  // `| head` may close the pipe early; that is no error
  std::cout << log.head();
  bool past = false;
  while (!past && reader.next()) {
    past = selection.past(reader.record());
    if (selection.has(reader.record())) std::cout << log.lines(reader.record());
  }
  if (!past && !reader.end()) std::cout << "the trace ends here without an `end` record\n";
  std::cout << log.notes();
  return ExitCode::held;
}

}  // namespace tools
