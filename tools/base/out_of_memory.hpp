// What to do when memory has run out. A command cannot catch that itself: destructors of JSON values allocate, too.
#pragma once

#include <functional>
#include <ostream>

namespace tools {

inline const char* out_of_memory_advice =
    "try fewer nodes, a shorter run, -j 1, or a smaller file: YAML needs up to 60 times its size";

// For a command to which this is a fatal error, with exit code 1, and no matter of its input. It writes the advice, and
// must not allocate.
inline std::function<void(std::ostream&)> fatal_out_of_memory;

}  // namespace tools
