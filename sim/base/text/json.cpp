#include "sim/base/text/json.hpp"

#include <algorithm>

#include "core/base/text_input.hpp"
#include "sim/base/text/excerpt.hpp"
#include "sim/base/text/words.hpp"

namespace tools {

std::string json_text(const Json& value, int indent) {
  return sim::replaced(value.dump_lossy(indent), "\x7F", "\\u007f");
}

std::string as_utf8(const std::string& text) {
  std::size_t valid = 0;
  while (const std::size_t length = core::utf8_length(std::string_view{text}.substr(valid))) valid += length;
  if (valid == text.size()) return text;
  return Json::parse(Json(text).dump_lossy()).get<std::string>();
}

std::string mistake_in_json(std::string_view text) try {
  Json::parse(text);
  return {};
} catch (const Json::Error& error) {
  constexpr std::size_t kLongest = 200;
  const std::string what = as_utf8(error.what());  // it quotes the text
  const std::size_t place = what.find("column ");
  if (place == std::string::npos) return "A number is too large for 64-bit floating point.";  // only that has no place
  return "The mistake is at " + cut(what.substr(place), kLongest) + ".";
}

bool same_json(const Json& a, const Json& b) {
  if (a.is_array() && b.is_array()) return std::equal(a.begin(), a.end(), b.begin(), b.end(), same_json);
  if (!a.is_object() || !b.is_object()) return a == b;
  const auto is_in_b = [&](const auto& field) { return b.contains(field.key) && same_json(field.value, b[field.key]); };
  const auto fields = a.items();
  return a.size() == b.size() && std::all_of(fields.begin(), fields.end(), is_in_b);
}

}  // namespace tools
