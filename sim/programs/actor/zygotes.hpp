// A search starts the same program again and again, and an interpreter takes long to load its code. So it is run once,
// until it closes the last file that it loads before it does anything else. Later starts fork that zygote.
//
// It may have drawn random numbers and read clocks by then, so only starts with the same seed and clocks share one.
#pragma once

#include <utility>

#include "sim/programs/actor/shared_cache.hpp"

namespace tools::program {

class Zygote;

// No run depends on what is kept here.
struct Zygotes {
  // Asked before with this key. The times of restarts recur while a failure is shrunk, but seldom in a search.
  bool has_seen(const std::string& key) {
    bool seen = true;
    restarts.find(key, [&] { return std::exchange(seen, false); });
    return seen;
  }

  SharedCache<bool, 256> restarts;
  SharedCache<int, 64> loaded_files;  // by the command
  SharedCache<std::shared_ptr<Zygote>, 64> processes;
};

}  // namespace tools::program
