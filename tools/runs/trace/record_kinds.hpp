// The words for each kind of record, from records.json: what it means, and the sentence that tells it. Help texts,
// the pages and the guides show what stands there.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tools {

// Fields of records and of the header that do not count when traces are compared.
inline constexpr std::array<std::string_view, 2> kFieldsForDisplay{"phi_milli", "repeat"};

struct RecordKind {
  std::string name;
  std::string meaning;                                     // one sentence
  std::vector<std::pair<std::string, std::string>> texts;  // condition and template: see record_text.hpp
};

// In the order of core::Kind, then `header` and `end`.
const std::vector<RecordKind>& record_kinds();

}  // namespace tools
