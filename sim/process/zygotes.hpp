// A search starts the same program again and again, and an interpreter takes long to load its code. So it is run once,
// until it closes the last file that it loads before it does anything else. All starts are forks of that zygote.
//
// It may have drawn random numbers by then, so each node, incarnation and seed has its own. A copy differs from a fresh
// start in one way: the clocks that it read while loading showed the begin of a run.
#pragma once

#include "sim/process/shared_cache.hpp"

namespace tools::program {

class Zygote;

// No run depends on what is kept here.
struct Zygotes {
  SharedCache<int, 64> loaded_files;  // by the command
  SharedCache<std::shared_ptr<Zygote>, 64> processes;
};

}  // namespace tools::program
