// Turns a random run into a scenario without randomness: everything that was decided at random is written into the
// file.
#pragma once

#include "sim/scenario/scenario.hpp"

namespace sim {

// How much of the run is written into the file.
enum class Concrete : std::uint8_t {
  faults,   // each injection as a fault of its own with named targets, each submission as a planned event
  messages  // the same, and the fate of every message; the network itself loses nothing and has a fixed latency
};

// The same run as a scenario that depends on its seed as little as possible. (It still does: nodes draw from it how
// long they wait before an election.) All records are the same and in the same order, except that messages and faults
// may have other numbers, and that:
//   faults    a fault that can only be written as several faults has several records (a ring becomes several cuts)
//   messages  the same; without link faults the judge may consider more periods as settled; messages that would arrive
//             after the end are dropped
// Submissions that were skipped because their node was down are left out, and so are faults that were never injected.
// If a load has clients, all loads and events stay as they are.
// REQUIRES: no check fails in the replay of `scenario` with `seed`. `messages` needs `transport: messages`, and no
// clients, whose latency is that of the network.
Scenario concrete(const Scenario& scenario, std::uint64_t seed, Concrete how);

}  // namespace sim
