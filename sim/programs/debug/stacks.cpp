#include "sim/programs/debug/stacks.hpp"

#include <sstream>

#include "sim/programs/computer/terminal_text.hpp"
#include "sim/programs/output/pattern.hpp"

namespace tools::program {
namespace {

// Patterns for the lines of a dump. `head` begins a stack, and captures an `id` or a `title`. `frame` captures a
// `function`, a `file` and a `line`; without a function, it completes the frame before it.
struct DumpFormat {
  const char* head;
  const char* frame;
  const char* end = "";  // of all that is wanted
};

DumpFormat format_of(Runtime runtime) {
  switch (runtime) {
    case Runtime::python:
      return {"hread (?<id>0x[0-9a-f]{1,16}) |^(?<title>task .*)",
              R"re(^  File "(?<file>.*)", line (?<line>\d+) in (?<function>.*))re"};
    case Runtime::go:
      return {R"(^(?<title>goroutine \d+ .*\]):$)",
              R"(^(?<function>\S.*)\([^(]*\)$|^(?<function>created by \S+)|)"
              R"(^\t(?<file>.*):(?<line>\d+)(.* sp=(?<pointer>0x[0-9a-f]{1,16}))?)"};
    case Runtime::java:
      return {R"(^(?<title>".*") #\d+ \[(?<id>\d{1,9})\] |)"  // the carrier of a virtual thread has no nid
              R"(^(?<title>".*") .* nid=(?<id>0x[0-9a-f]{1,8}|\d{1,9}) |^(?<title>Found .* deadlock):)",
              R"(^\tat (?<function>.*)\((?<file>.*):(?<line>\d+)\)|^\t(at )?(?<function>.*)|)"
              R"(^(?<function>".*":$|  (waiting|which) .*))",
              "^Java stack information"};
    case Runtime::node:
      return {R"(^thread (?<id>\d{1,9})$)", R"(^(?<function>.*?) \((file://)?(?<file>.*):(?<line>\d+):\d+\)$|)"
                                            R"(^(?<function>)(async )?(file://)?(?<file>.*):(?<line>\d+):\d+$)"};
    case Runtime::native:
      break;
  }
  return {R"(^(Thread \d+ .*?(LWP|process)|TID) (?<id>\d{1,9}))",
          R"(^#\d+ +(0x\w+ (in )?)?(?<function>.*)|^    (?<file>[^:]+):(?<line>\d+))"};
}

}  // namespace

Stacks read_stacks(Runtime runtime, const std::string& text) {
  const DumpFormat format = format_of(runtime);
  sim::Pattern head{"head", format.head}, frame{"frame", format.frame}, end{"end", format.end};
  Stacks stacks;
  Stacks::Stack* stack = nullptr;
  std::istringstream lines{text};
  for (std::string raw; std::getline(lines, raw);) {
    const std::string line = plain_text(raw);
    if (end.matches(line)) break;
    if (head.matches(line)) {
      const std::optional<std::string> id = head.group("id");
      stack = id ? &stacks.threads[std::stoull(*id, nullptr, 0)] : &stacks.others.emplace_back();
      *stack = {head.group("title").value_or("")};
    } else if (stack != nullptr && frame.matches(line)) {
      if (const auto function = frame.group("function"))
        stack->frames.push_back(function->empty() ? "<anonymous>" : *function);
      if (stack->pointer == 0) stack->pointer = std::stoull(frame.group("pointer").value_or("0"), nullptr, 0);
      if (const auto file = frame.group("file"); file && !stack->frames.empty())
        stack->frames.back() += " at " + *file + ":" + frame.group("line").value_or("");
    }
  }
  if (runtime != Runtime::go) return stacks;
  const auto of_runtime = [](const std::string& one) {
    return one.starts_with("runtime.") || one.starts_with("created by runtime.");
  };
  for (Stacks::Stack& goroutine : stacks.others) std::erase_if(goroutine.frames, of_runtime);
  std::erase_if(stacks.others, [](const Stacks::Stack& goroutine) { return goroutine.frames.empty(); });
  return stacks;
}

}  // namespace tools::program
