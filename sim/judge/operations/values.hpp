// JSON values as text and as numbers, so that they can be compared fast.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "sim/base/text/json.hpp"

namespace tools {

// The same text for equal values: the keys of objects are sorted.
std::string canonical(const Json& value);
// For people: at most 60 characters.
std::string shortened(const std::string& text);
// A string without quotation marks, as keys are written; anything else as canonical() gives it.
std::string key_text(const Json& key);

// An integer of which a std::int64_t can have the value, and also the next one.
bool is_integer(const Json& value);

// Numbers values from 0, in the order in which they come.
class Numbering {
 public:
  std::uint32_t number(const Json& value);
  [[nodiscard]] std::string text(std::uint32_t number) const { return shortened(texts_[number]); }
  [[nodiscard]] std::uint32_t size() const { return static_cast<std::uint32_t>(texts_.size()); }

 private:
  std::map<std::string, std::uint32_t> numbers_;
  std::vector<std::string> texts_;
};

}  // namespace tools
