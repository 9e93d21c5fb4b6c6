// Where `debug` stops a run of programs, and what it does there.
#pragma once

#include "sim/programs/computer/computers.hpp"
#include "sim/programs/debug/visible_call.hpp"

namespace tools {

struct NodeCall {
  core::Member node = core::kNobody;
  core::Instant at{};
  program::VisibleCall call{};
};

struct Breakpoint {
  core::Member node = core::kNobody;  // kNobody: all
  core::Instant at;                   // after all that happens then, unless one of the next two comes first
  std::optional<program::VisibleCall> call{};
  std::string at_violation{};          // of this rule
  std::vector<std::string> goes_on{};  // what the node prints next, such as the rest of a traceback
  std::string other_places{};          // advice, if the call is not made from the user's code
  bool unabridged = false;
  std::vector<std::string> command{};  // with {pid} and {dir}; empty: the threads are shown
  std::function<void(const std::string&)> print{};
  std::function<void(NodeCall)> on_call{};  // if set, it gets all calls, and the run does not stop
};

// Thrown through the run when all is done.
struct DebugEnded {
  int code = 0;  // of the command
};

// Makes the run stop there. The result must be called when its time is over, and must outlive its programs.
// Stopping throws DebugEnded or BadInput.
std::function<void()> set_breakpoint(const Breakpoint& breakpoint, const ComputerRun& run, Computers& computers);

}  // namespace tools
