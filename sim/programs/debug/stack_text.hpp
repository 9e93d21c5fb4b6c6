// The stacks of a process as text: the user's frames, with the rest folded.
#pragma once

#include "sim/programs/debug/source_lines.hpp"
#include "sim/programs/debug/stacks.hpp"

namespace tools::program {

// Which stacks are shown with their frames. The others get a line for each place in the user's code.
enum class Shown : std::uint8_t {
  none,
  first,
  own,        // those that have frames of the user; all, if none has
  unabridged  // all, and nothing is folded
};

bool has_own_frame(const Stacks::Stack& stack, SourceLines& sources);
std::string stacks_text(const std::vector<Stacks::Stack>& stacks, Shown shown, SourceLines& sources);

}  // namespace tools::program
