// Reads the stack trace that a runtime prints when a program crashes.
#pragma once

#include <span>
#include <string>
#include <vector>

namespace sim {

// Patterns for the lines of a trace.
struct TraceFormat {
  const char* frame = "";    // captures a `function`, a `place` or both; a place alone completes the frame before it
  const char* foreign = "";  // of the runtime or a library
  bool innermost_last = false;
};

extern const TraceFormat kPythonTrace, kPythonDump, kGoTrace, kJavaTrace, kNodeTrace, kRustTrace, kSanitizerTrace;

struct PrintedFrame {
  std::string function, place;  // either may be ""
  bool is_own = true;

  [[nodiscard]] std::string text() const;
};

// Of the first trace in these lines, the innermost first.
std::vector<PrintedFrame> read_frames(const TraceFormat& format, std::span<const std::string> lines);

}  // namespace sim
