// Words for the end of a server or a command.
#pragma once

#include "sim/programs/actor/cause_of_end.hpp"
#include "sim/programs/computer/node_programs.hpp"

namespace tools::program {

struct EndReport {
  std::string summary;    // one line: who, how, when and why
  std::string output;     // follows that: its frames, and the node's last lines
  std::string signature;  // the same for the same crash in another run
};

// Its output is in the log by now.
EndReport report_end(const NodePrograms& node, const ServerPlan::Command& command, const NodeProcess::End& end);

// A program gets it by its own fault, such as SIGSEGV or SIGABRT.
bool is_crash_signal(int signal);

}  // namespace tools::program
