// Why a program or a server has ended, by its last output and its stack.
#pragma once

#include "sim/programs/actor/node_process.hpp"
#include "sim/programs/actor/program_output.hpp"
#include "sim/programs/output/crash_cause.hpp"

namespace tools::program {

// Begins the supervisor's own lines in the log, as for an end under `restart_after`.
constexpr const char* kSupervisorNotice = "[supervisor] ";

// What the node has printed in the last second, which has any report of a crash.
std::vector<std::string> recent_lines(const ProgramOutput& output, core::Member node, core::Instant now);

// Its output is in the log by now. If that names no cause, `other_lines` are its last words as they are.
sim::CrashCause cause_of_end(const ProgramOutput& output, core::Member node, core::Instant now,
                             const NodeProcess::End& end);

// Each item on an indented line of its own.
std::string frames_text(const sim::CrashCause& cause);
std::string other_lines_text(const sim::CrashCause& cause);

}  // namespace tools::program
