#include "tools/runs/report/difference_text.hpp"

#include "sim/base/text/excerpt.hpp"
#include "tools/runs/trace/record_text.hpp"

namespace tools {
namespace {

constexpr std::size_t kMostCharacters = 60;  // of one value in a sentence

// JSON's escapes keep control characters off the terminal.
std::string unquoted(const Json& value) {
  const std::string text = value.dump();
  return value.is_string() ? text.substr(1, text.size() - 2) : text;
}

std::string value_of(const Json& record, const std::string& field) {
  return record.contains(field) ? field_text(field, record[field]) : "missing";
}

// "epoch 4 in A, 5 in B; type x in A, missing in B"
std::string fields_text(const Json& a, const Json& b) {
  std::string out;
  for (const std::string& field : differing_fields(a, b)) {
    const auto [one, other] = excerpts(value_of(a, field), value_of(b, field), kMostCharacters);
    out += (out.empty() ? "" : "; ") + field + " " + one + " in A, " + other + " in B";
  }
  return out;
}

std::string records_text(const Json& a, const Json& b) {
  const std::string one = record_text(a), other = record_text(b);
  if (one == other) return one + ": " + fields_text(a, b);
  const auto time = [&](const Json& record) {
    return a["at"] == b["at"] ? "" : " at " + field_text("at", record["at"]) + " s";
  };
  const auto [short_one, short_other] = excerpts(one, other, 2 * kMostCharacters);
  return short_one + time(a) + " in A, " + short_other + time(b) + " in B";
}

std::string side_text(const std::string& name, const Divergence& side) {
  if (side.record) return name + " continues: " + record_text(*side.record);
  return name + (side.torn ? " ends in the middle of this line" : " has ended before");
}

}  // namespace

std::string field_text(const std::string& field, const Json& value) {
  if (field == "at" && value.is_number_integer()) return seconds_text({value.get<std::int64_t>()});
  if (!value.is_array()) return unquoted(value);
  if (value.empty()) return "none";
  std::string out;
  for (const Json& item : value) out += (out.empty() ? "" : " ") + unquoted(item);
  return out;
}

std::string difference_text(const TraceDiff& diff) {
  const std::string line = "line " + std::to_string(diff.line) + ": ";
  if (diff.a.record && diff.b.record) return line + records_text(*diff.a.record, *diff.b.record);
  return line + side_text("A", diff.a) + ", " + side_text("B", diff.b);
}

}  // namespace tools
