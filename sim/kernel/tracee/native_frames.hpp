// Names the functions and source lines in the stack of native code that has crashed.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>
#include <vector>

namespace tools::program {

struct CodePlace {
  std::string file;           // an executable or a library
  std::uint64_t address = 0;  // as in that file

  auto operator<=>(const CodePlace&) const = default;
};

// The innermost first. REQUIRES: the caller traces the thread, which is stopped.
std::vector<CodePlace> stack_of(pid_t thread);

// The innermost few of the user's own code, as "vote (raft.cpp:12)", or without `-g` as "vote (raft+0x1139)".
std::vector<std::string> own_frames(const std::vector<CodePlace>& stack);

}  // namespace tools::program
