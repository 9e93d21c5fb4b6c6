#include "tools/runs/trace/record_text.hpp"

#include <algorithm>
#include <string_view>

#include "tools/base/inert_text.hpp"
#include "tools/runs/trace/record_kinds.hpp"

namespace tools {
namespace {

bool holds(std::string_view condition, const RecordWords& record) {
  if (condition == "else") return true;
  const std::size_t equals = condition.find('=');
  const RecordWords::Field* const field = record.find(condition.substr(0, equals));
  return field != nullptr && field->has_value &&
         (equals == std::string_view::npos || field->text == condition.substr(equals + 1));
}

std::string_view template_of(const RecordWords& record) {
  const std::vector<RecordKind>& kinds = record_kinds();
  const auto kind = record.kind() ? kinds.begin() + static_cast<std::ptrdiff_t>(*record.kind())
                                  : std::ranges::find(kinds, record.find("kind")->text, &RecordKind::name);
  if (kind != kinds.end())
    for (const auto& [condition, text] : kind->texts)
      if (holds(condition, record)) return text;
  return "{node}: {kind}";  // a trace of a newer program
}

// False: a field has no value.
bool fill(std::string& out, std::string_view text, const RecordWords& record) {
  constexpr std::string_view kOpening = "{[<", kClosing = "}]>";
  const auto opens = [](char c) { return c == '{' || c == '[' || c == '<'; };
  bool is_complete = true;
  while (true) {
    const auto at = static_cast<std::size_t>(std::ranges::find_if(text, opens) - text.begin());
    out += text.substr(0, at);
    if (at == text.size()) return is_complete;
    const std::size_t end = text.find(kClosing[kOpening.find(text[at])], at);
    const std::string_view inner = text.substr(at + 1, end - at - 1);
    if (text[at] == '{') {
      const RecordWords::Field* const field = record.find(inner);
      is_complete = is_complete && field != nullptr && field->has_value;
      if (field != nullptr) out += inert_text(field->text, Keep::nothing);
    } else if (text[at] == '[') {
      if (const std::size_t before = out.size(); !fill(out, inner, record)) out.resize(before);
    } else {
      const std::size_t bar = inner.find('|');
      const RecordWords::Field* const node = record.find("node");
      out += node != nullptr && node->is_several ? inner.substr(bar + 1) : inner.substr(0, bar);
    }
    text.remove_prefix(end + 1);
  }
}

std::string filled(std::string_view text, const RecordWords& record) {
  constexpr std::size_t kUsualSentence = 64;  // bytes
  std::string out;
  out.reserve(kUsualSentence);
  fill(out, text, record);
  return out;
}

}  // namespace

std::string record_text(const RecordWords& record) {
  return filled(template_of(record), record);
}

std::string record_text(const Json& record) {
  return record_text(RecordWords{record});
}

bool quotes_its_text(const RecordWords& record) {
  return template_of(record).ends_with("{text}");
}

std::string seconds_text(core::Instant at) {
  constexpr std::int64_t kPerSecond = 1'000'000'000;
  const std::string fraction = std::to_string(kPerSecond + at.ns % kPerSecond).substr(1);
  return std::to_string(at.ns / kPerSecond) + "." + fraction;
}

std::string RecordText::sentence(const core::Record& record) const {
  return record_text(words(record));
}

std::string RecordText::predicate(const core::Record& record) const {
  const RecordWords all = words(record);
  std::string_view text = template_of(all);
  for (const std::string_view node : {"{node}: ", "{node} ", "{to} "})
    if (text.starts_with(node)) return filled(text.substr(node.size()), all);
  return filled(text, all);
}

std::string RecordText::sentence(const core::Record& record, const std::vector<core::Member>& nodes) const {
  RecordWords all = words(record);
  if (nodes.size() == 1) return record_text(all);
  std::vector<std::string> names;
  for (const core::Member node : nodes) names.push_back(names_.of(node));
  all.texts("node", names);
  all.number("applied", 0);  // it may differ
  return record_text(all);
}

std::string RecordText::name(core::EventId event, const core::Record& record) const {
  const std::string* const called = name_in(record, event);
  return called != nullptr ? inert_text(*called, Keep::nothing) : names_.of(event);
}

}  // namespace tools
