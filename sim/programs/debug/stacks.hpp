// The stacks of a process, from what debuggers and runtimes print.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace tools::program {

using Frames = std::vector<std::string>;  // the innermost first

struct Stacks {
  struct Stack {
    std::string title{};  // what the runtime says of it
    Frames frames{};
    std::uint64_t pointer = 0;  // of a goroutine: the stack pointer of its innermost frame
  };

  // By what the source calls a thread: for Python its pthread_t, for Java its id on the node, else its real id.
  std::map<std::uint64_t, Stack> threads{};
  std::vector<Stack> others{};  // goroutines, tasks, and reports of deadlocks
};

enum class Runtime : std::uint8_t { native, python, go, java, node };

// A frame with a known source is "FUNCTION at FILE:LINE". Native: the output of gdb or eu-stack.
Stacks read_stacks(Runtime runtime, const std::string& text);

}  // namespace tools::program
