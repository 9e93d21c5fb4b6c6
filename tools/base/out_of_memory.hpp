// What to do when memory has run out. A command cannot catch that itself: destructors of JSON values allocate, too.
#pragma once

namespace tools {

inline const char* out_of_memory_advice =
    "try fewer nodes, a shorter run, -j 1, or a smaller file: YAML needs up to 60 times its size";

}  // namespace tools
