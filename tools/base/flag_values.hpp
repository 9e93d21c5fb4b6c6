// Turns the text of a flag into a value. All throw BadInput with the name of the flag, the text and what is expected.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/time.hpp"

namespace tools {

constexpr std::uint64_t kMaxThreads = 1024;

[[noreturn]] void wrong_usage(const std::string& what);

// `least` and `most` are allowed.
std::uint64_t whole_number(const std::string& flag, std::string_view text, std::uint64_t least, std::uint64_t most);
struct DecimalLimits {
  double least = 0.001, most = 3600;  // both included
};
// "0.5", without a unit. `what`: it is a number of, for people: "seconds".
double decimal_number(const std::string& flag, std::string_view text, const std::string& what,
                      DecimalLimits limits = {});
// "60s": 0 or longer, with a unit.
core::Duration duration_value(const std::string& flag, std::string_view text);
// The same, but longer than 0.
core::Duration positive_duration(const std::string& flag, std::string_view text);

}  // namespace tools
