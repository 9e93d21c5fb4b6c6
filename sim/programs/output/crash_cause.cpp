#include "sim/programs/output/crash_cause.hpp"

#include <algorithm>
#include <array>

#include "sim/base/text/excerpt.hpp"
#include "sim/programs/output/pattern.hpp"
#include "sim/programs/output/printed_frames.hpp"

namespace sim {
namespace {

// How one runtime or library reports a crash. The message and the place are searched for from the opening line on.
struct CrashFormat {
  const char* opening;
  const char* message;
  const TraceFormat* trace = nullptr;
  const char* place = "";     // "": that of the innermost frame of the user's code
  bool needs_frame = false;   // since others print such an opening too
  bool first_counts = false;  // since the process goes on, and later reports are its consequences
};

constexpr const char* kWholeLine = R"(^\s*(?<it>.+))";

constexpr std::array kCrashFormats{
    CrashFormat{R"(^Traceback \(most recent)", R"(^(?!Traceback)(?<it>\S.*))", &kPythonTrace},
    CrashFormat{"^Fatal Python error: (?!Aborted)", kWholeLine, &kPythonDump},
    CrashFormat{"^(panic|fatal error): ", kWholeLine, &kGoTrace},
    CrashFormat{
        R"(^(Exception in thread ".*" |Caused by: )?([a-z]\w*\.)+[\w$]*(Exception|Error)(: |$)|^Exception in thread ")",
        R"(^(Exception in thread ".*?" |Caused by: )?(?<it>.+))", &kJavaTrace},
    CrashFormat{R"(^\[?UnhandledPromiseRejection)", R"((?<it>The promise rejected with the reason .*"))"},
    CrashFormat{R"(^( +\[cause\]: )?\w*Error( \[\w+\])?(: |$))", R"(^( +\[cause\]: )?(?<it>.+))", &kNodeTrace, "",
                true},
    CrashFormat{R"(panicked at .*:\d+:$)", R"(^(?!.*panicked at .*:$)(?<it>.+))", &kRustTrace,
                R"(panicked at (?!/rustc|library/)(?<it>.+?:\d+))", false, true},
    CrashFormat{"^terminate called after", R"(^  what\(\): +(?<it>.+))", nullptr, "an instance of '(?<it>.*)'"},
    CrashFormat{"=== ASSERTION FAILED ===", "==> (?<it>.+)"},
    CrashFormat{R"(ERROR: \w+Sanitizer)", "^(?<it>SUMMARY: .+)", &kSanitizerTrace},
    CrashFormat{"panicked at '", kWholeLine, &kRustTrace, "", false, true},
    CrashFormat{R"(Assertion .* failed|panicked at |Guru Meditation|^SUMMARY: \w+Sanitizer|^TRAP: |^#  SIG[A-Z]+ )",
                kWholeLine}};

// What stack traces consist of. Rust's `assert_eq!` indents its values.
constexpr const char* kPartOfTrace =
    R"(^\s(?! *(left|right): )|^}?$|^goroutine \d|^created by |^\S+\([^(]*\)$|^Traceback |(?i:backtrace)|)"
    R"(panicked at .*:$|^Node\.js v|^=+($|\d|>)|^Shadow byte|^terminate called)";

constexpr std::size_t kMostFrames = 5, kMostOtherLines = 5;

// Of these, the first line counts, since the later ones tend to be its consequences.
constexpr const char* kGraveWords =
    R"((?i)\b(?<it>(panic|fatal|assert|assertion|crashed by signal|terminate called)\b.*))";

// If nothing else names a place, the library's frames are better than none.
void add_frames(const std::vector<PrintedFrame>& frames, CrashCause& cause) {
  const auto own = std::ranges::find_if(frames, &PrintedFrame::is_own);
  if (cause.place.empty() && own != frames.end()) cause.place = own->place;
  for (const PrintedFrame& frame : frames) {
    const bool is_shown = own != frames.end() ? frame.is_own : cause.place.empty() && !frame.place.empty();
    if (is_shown && cause.frames.size() < kMostFrames && std::ranges::count(cause.frames, frame.text()) == 0)
      cause.frames.push_back(frame.text());
  }
}

std::string first_match(const char* text, std::span<const std::string> lines) {
  Pattern pattern{"crash", text};
  for (const std::string& line : lines)
    if (pattern.matches(line)) return pattern.group("it").value_or("");
  return "";
}

CrashCause read_crash(const CrashFormat& format, std::span<const std::string> lines) {
  CrashCause cause{tools::cut(first_match(format.message, lines), 300), first_match(format.place, lines.first(1))};
  if (format.trace != nullptr) add_frames(read_frames(*format.trace, lines), cause);
  return cause;
}

// From its opening on, and before the next; empty: there is none.
std::span<const std::string> report_in(const CrashFormat& format, std::span<const std::string> lines) {
  Pattern opening{"opening", format.opening};
  std::span<const std::string> report;
  for (std::size_t i = lines.size(), end = i; i-- > 0 && (report.empty() || format.first_counts);) {
    if (!opening.matches(lines[i])) continue;
    report = lines.subspan(i, end - i);
    end = i;
  }
  return report;
}

std::vector<std::string> lines_beside(const std::string& message, std::span<const std::string> lines) {
  Pattern of_trace{"trace", kPartOfTrace};
  std::vector<std::string> others;
  for (std::size_t i = lines.size(); i-- > 0 && others.size() < kMostOtherLines;)
    if (!of_trace.matches(lines[i]) && (message.empty() || !lines[i].ends_with(message))) others.push_back(lines[i]);
  std::ranges::reverse(others);
  return others;
}

// A traceback of Python that does not begin at the top of the program, and after which more was printed.
bool was_handled(std::span<const std::string> lines) {
  if (!lines.front().starts_with("Traceback") || lines.size() < 2) return false;
  const auto unindented = std::ranges::count_if(lines, [](const std::string& line) { return !line.starts_with(' '); });
  Pattern grave{"grave", kGraveWords};
  const bool from_top = lines[1].ends_with("<module>") || lines[1].ends_with("_as_main");
  return unindented > 2 && (!from_top || grave.matches(lines.back()));
}

// Python draws a margin beside each exception of a group.
std::vector<std::string> without_margins(std::span<const std::string> lines) {
  std::vector<std::string> plain;
  for (const std::string& line : lines) {
    const std::size_t bar = line.find_first_not_of(' ');
    const bool has_margin = bar != 0 && bar != std::string::npos && line.compare(bar, 2, "| ") == 0;
    plain.push_back(has_margin ? line.substr(bar + 2) : line);
  }
  return plain;
}

CrashCause find_crash(std::span<const std::string> lines) {
  for (const CrashFormat& format : kCrashFormats)
    if (const auto report = report_in(format, lines); !report.empty() && !was_handled(report))
      if (CrashCause cause = read_crash(format, report);
          !cause.message.empty() && !(format.needs_frame && cause.frames.empty()))
        return cause;
  return {tools::cut(first_match(kGraveWords, lines), 300)};
}

}  // namespace

std::string CrashCause::signature() const {
  if (place.find_first_of("0123456789") != std::string::npos) return place;
  Pattern source_line{"source line", R"((?<it>[\w-]+\.(c|cc|cpp|h|hpp|go|rs):\d+))"};
  if (source_line.matches(message)) return source_line.group("it").value_or("");
  return lasting_words(message);
}

CrashCause crash_cause(std::span<const std::string> lines) {
  const std::vector<std::string> plain = without_margins(lines);
  CrashCause cause = find_crash(plain);
  cause.other_lines = lines_beside(cause.message, plain);
  return cause;
}

std::string lasting_words(const std::string& line) {
  std::string words;
  for (std::size_t at = 0, end = 0; at < line.size(); at = end + 1) {
    end = std::min(line.find_first_of(" ,", at), line.size());
    if (line.find_first_of("0123456789", at) >= end) words += line.substr(at, end + 1 - at);
  }
  return words;
}

}  // namespace sim
