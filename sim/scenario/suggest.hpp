// "did you mean ...?": the known word that is most similar to an unknown one.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace sim {

using Words = std::vector<std::string>;

// Insertions, deletions, replacements and swaps of neighbours that turn `a` into `b` (restricted
// Damerau-Levenshtein distance).
std::size_t edit_distance(std::string_view a, std::string_view b);

// The known word with the smallest edit distance, at most a third of the length of `wrong`; "" if there is none.
std::string nearest(std::string_view wrong, const Words& known);

// "; did you mean 'near'?", or "; known: a, b, c" if no word is similar and the list is short.
std::string hint(std::string_view wrong, const Words& known);

// What the user wrote, in quotes and cut to 40 characters, for a message. An object, since a call of a function with
// this name would find std::quoted instead wherever <iomanip> is included.
struct Quoted {
  std::string operator()(std::string_view text) const;
};
inline constexpr Quoted quoted;

}  // namespace sim
