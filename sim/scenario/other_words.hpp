// The words that other tools have for our keys.
#pragma once

#include <string>
#include <string_view>

#include "sim/scenario/suggest.hpp"

namespace sim {

// "; use 'crash', as in ...", if a known key does what that word does elsewhere; else "".
std::string hint_for_other_word(std::string_view word, const Words& known);

}  // namespace sim
