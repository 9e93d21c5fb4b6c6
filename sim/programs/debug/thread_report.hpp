// What each thread of a machine waits for, and where.
#pragma once

#include "sim/kernel/state/calls.hpp"
#include "sim/programs/debug/source_lines.hpp"

namespace tools::program {

// The thread that has reached the breakpoint.
struct Culprit {
  Thread* thread = nullptr;  // null: none has
  std::string does{};        // "gets SIGSEGV"
  enum class Ends : std::uint8_t { no, by_exit, by_signal } ends = Ends::no;
};

// The most interesting first: that of the culprit, then servers, then their shells, adapters and commands.
std::vector<Process*> processes_to_show(const Machine& machine, const Culprit& culprit);

struct ThreadReport {
  std::string text;
  bool stops_in_library = false;  // the culprit writes or sends, and none of its frames is the user's
};

// Afterwards the processes are gone.
ThreadReport thread_report(Machine& machine, const Debugger::Step& step, const Culprit& culprit, SourceLines& sources,
                           bool unabridged);

}  // namespace tools::program
