#include "sim/judge/operations/values.hpp"

#include "sim/base/text/excerpt.hpp"
#include "sim/judge/operations/wire.hpp"

namespace tools {

std::string canonical(const Json& value) {
  if (value.is_number_unsigned()) return std::to_string(value.get<std::uint64_t>());  // most values, and much faster
  return unmark_long_integers(value.is_structured() ? value.with_sorted_keys().dump_lossy() : value.dump_lossy());
}

std::string shortened(const std::string& text) {
  return cut(text, 60);
}

std::string key_text(const Json& key) {
  return key.is_string() ? key.get<std::string>() : canonical(key);
}

bool is_integer(const Json& value) {
  return value.is_number_integer() && (!value.is_number_unsigned() || value.get<std::uint64_t>() < INT64_MAX);
}

std::uint32_t Numbering::number(const Json& value) {
  const auto [place, is_new] = numbers_.try_emplace(canonical(value), size());
  if (is_new) texts_.push_back(place->first);
  return place->second;
}

}  // namespace tools
