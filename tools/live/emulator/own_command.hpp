// Starts this program again, with other arguments.
#pragma once

#include <filesystem>
#include <string>

#include "tools/live/emulator/child_process.hpp"

namespace tools {

struct OwnCommand {
  std::string name;       // its stderr is NAME.log
  std::string arguments;  // with spaces between them
  std::string input{};    // a file; "": the connection to this process
  std::string output = "/dev/null";
};

// The process works in the folder, where the group's key is made, too. Throws std::system_error.
void start_own_command(ChildProcess& process, const std::filesystem::path& place, const OwnCommand& command);

}  // namespace tools
