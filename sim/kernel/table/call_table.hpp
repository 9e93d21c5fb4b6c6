// The table of all system calls of Linux on x86-64, and what follows from a row.
#pragma once

#include <span>

#include "sim/kernel/state/calls.hpp"

namespace tools::program {

std::span<const CallRow> all_calls();         // by number
const CallRow& row_of(std::uint64_t number);  // one that is refused, if the number is unknown

// How much of its machine is simulated for a program.
enum class Scope : std::uint8_t { program, disk, server };
Scope scope_of(const Layers& layers);

enum class Treatment : std::uint8_t { native, simulated, refused };
Treatment treatment_of(const CallRow& row, Scope scope);

Outcome handle_call(const Call& call);

}  // namespace tools::program
