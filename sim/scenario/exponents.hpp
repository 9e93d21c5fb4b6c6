// Numbers with an exponent, as JSON and YAML have them.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace sim {

// Of such a number at the start of the text, as 1e3, -2.5E-1 or .5e+2; 0: there is none.
std::size_t length_with_exponent(std::string_view text);

// The same number in plain digits, as 1000, -0.25 or 50. Any other text stays as it is.
std::string without_exponent(std::string_view text);

}  // namespace sim
