#include "sim/programs/output/printed_frames.hpp"

#include <algorithm>

#include "sim/programs/output/pattern.hpp"

namespace sim {
namespace {

constexpr const char* kPythonFrame =
    R"(^  File "(?:.*/)?(?<place>[^/]+", line \d+)(,? in (?<function>.+)|(?<function>)))";
constexpr const char* kPythonLibrary = R"(/lib/python\d|"<frozen)";

}  // namespace

const TraceFormat kPythonTrace{kPythonFrame, kPythonLibrary, true};
const TraceFormat kPythonDump{kPythonFrame, kPythonLibrary};
const TraceFormat kGoTrace{
    R"(^(?<function>\S+)\([^(]*\)$|^(?<function>created by \S+)|^\t(?:.*/)?(?<place>[^/]+\.(go|s):\d+))",
    R"(^(bufio|bytes|container|context|encoding|fmt|internal|io|maps|math|net|os|reflect|slices|sort|strconv|strings|)"
    R"(sync|syscall|time)[./]|^created by |^\t(/usr/\w+/go[^/]*/src/|(.*/)?(runtime/|log/|zap|toolchain@)))"};
const TraceFormat kJavaTrace{R"(^\tat (?<function>[^(]+)\((?<place>.*)\))", R"(^\tat (java|jdk|sun))"};
const TraceFormat kNodeTrace{R"(^ {4,}at (async )?((?<function>.*?) \(|(?<function>))(?:.*/)?(?<place>[^/]+:\d+):\d+)",
                             "node:|/node_modules/"};
const TraceFormat kRustTrace{
    R"(^ +\d+: +(0x\w+ - )?(?<function>.+)|^ +at (?:.*/)?(?<place>[^/:]+:\d+))",
    R"(^ +\d+: +(0x\w+ - )?(<?(std|core|alloc)::|_|rust_|<unknown>)|^ +at .*(/rustc|/rustlib/|/registry/))"};
const TraceFormat kSanitizerTrace{R"(^ +#\d+ 0x\w+ in (?<function>.+?)(\(.*)? (?:\S*/)?(?<place>[^/ :]+:\d+))",
                                  "libsanitizer|compiler-rt|/usr/include/|/include/c[+][+]/|sysdeps/|csu/"};

std::string PrintedFrame::text() const {
  return function.empty() || place.empty() ? function + place : function + " (" + place + ")";
}

// Other threads and later errors follow after an empty line, or in Python after the message.
std::vector<PrintedFrame> read_frames(const TraceFormat& format, std::span<const std::string> lines) {
  Pattern frame{"frame", format.frame}, foreign{"foreign", format.foreign};
  std::vector<PrintedFrame> frames;
  for (const std::string& line : lines) {
    if (line.empty() && std::ranges::any_of(frames, &PrintedFrame::is_own)) break;
    if (format.innermost_last && !frames.empty() && !line.starts_with(' ')) break;
    if (!frame.matches(line)) continue;
    if (const auto function = frame.group("function")) frames.push_back({*function, ""});
    if (frames.empty() || !frames.back().place.empty()) continue;
    frames.back().place = frame.group("place").value_or("");
    std::erase(frames.back().place, '"');
    if (foreign.matches(line)) frames.back().is_own = false;
  }
  if (format.innermost_last) std::ranges::reverse(frames);
  return frames;
}

}  // namespace sim
