// `export`: converts a trace for other programs.
#pragma once

#include <cstdint>
#include <string>

#include "tools/base/exit_code.hpp"
#include "tools/runs/trace/read/selection.hpp"

namespace tools {

enum class Format : std::uint8_t { perfetto, shiviz, mermaid };

struct ExportOptions {
  std::string trace;
  Format format = Format::perfetto;
  std::string out;  // "": to stdout
  Wanted wanted;
  std::string around;          // an event; "": all
  std::size_t messages = 200;  // most in a diagram, and as many around the event
};

ExitCode export_trace(const ExportOptions& options);

}  // namespace tools
