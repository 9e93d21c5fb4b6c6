#include "tools/runs/trace/record_text.hpp"

#include <algorithm>
#include <string_view>

#include "core/json/json.hpp"
#include "sim/text/group_text.hpp"
#include "sim/text/json.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/runs/trace/record_kinds.hpp"

namespace tools {
namespace {

using Fields = Json;

bool has_value(const Fields& record, const std::string& field) {
  const auto found = record.find(field);
  return found != record.end() && !found->is_null() && !found->empty() && *found != false && *found != 0 &&
         *found != "";
}

// A thousandth of the number, to one decimal: 8125 is "8.1".
std::string thousandths(std::uint64_t value) {
  return std::to_string(value / 1000) + "." + std::to_string(value / 100 % 10);
}

std::string value_text(const std::string& field, const Fields& value) {
  if (value.is_array()) return inert_text(list_text(value.get<std::vector<std::string>>()), Keep::nothing);
  if (field == "waited") return sim::in_seconds(core::Duration{value.get<std::int64_t>()});
  if (field == "phi_milli") return thousandths(value.get<std::uint64_t>());
  std::string text = value.is_string() ? value.get<std::string>() : json_text(value);
  if (field == "step") std::replace(text.begin(), text.end(), '_', ' ');
  return inert_text(text, Keep::nothing);
}

bool holds(const std::string& condition, const Fields& record) {
  const std::size_t equals = condition.find('=');
  const std::string field = condition.substr(0, equals);
  if (condition == "else") return true;
  return has_value(record, field) &&
         (equals == std::string::npos || value_text(field, record[field]) == condition.substr(equals + 1));
}

std::string template_of(const Fields& record) {
  for (const RecordKind& kind : record_kinds()) {
    if (record["kind"] != kind.name) continue;
    for (const auto& [condition, text] : kind.texts)
      if (holds(condition, record)) return text;
  }
  return "{node}: " + record["kind"].get<std::string>();  // a trace of a newer program
}

// The packet of a server has its sockets and its text in its body.
Fields with_packet(Fields record) {
  const Fields body = record.value("body", Fields());
  if (!body.contains("sockets") || body.contains("type")) return record;
  for (const char* field : {"sockets", "text"})
    if (body.contains(field) && body[field].is_string()) record[field] = body[field];
  return record;
}

// An event that has a name goes by it.
Fields with_name(Fields record) {
  if (!record.contains("event") || !record.contains("name")) return record;
  record["id"] = record.value("event", Fields());
  record["event"] = record.value("name", Fields());
  return record;
}

// Likewise the other events that the record mentions.
void name_others(Fields& fields, const core::Record& record) {
  const auto name = [&](const char* field, const std::vector<core::EventId>& events) {
    Fields names = Fields::array();
    for (std::size_t i = 0; i < events.size(); ++i) {
      const std::string* called = name_in(record, events[i]);
      names.push_back(called != nullptr ? Fields(*called) : Fields(fields[field][i]));
    }
    fields[field] = names;
  };
  if (fields.contains("depends_on")) name("depends_on", record.event->depends_on);
  if (fields.contains("waits_for")) name("waits_for", record.more->awaited);
  if (!fields.contains("rejects")) return;
  if (const std::string* called = name_in(record, record.event->rejects)) fields["rejects"] = *called;
}

// `complete` becomes false if a field has no value.
std::string filled(std::string_view text, const Fields& record, bool& complete) {
  constexpr std::string_view kOpening = "{[<", kClosing = "}]>";
  std::string out;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::size_t bracket = kOpening.find(text[at]);
    if (bracket == std::string_view::npos) {
      out += text[at];
      continue;
    }
    const std::size_t end = text.find(kClosing[bracket], at);
    const std::string inner(text.substr(at + 1, end - at - 1));
    at = end;
    if (text[end] == '}') {
      complete = complete && has_value(record, inner);
      if (record.contains(inner)) out += value_text(inner, record[inner]);
    } else if (text[end] == ']') {
      bool all = true;
      const std::string part = filled(inner, record, all);
      if (all) out += part;
    } else {
      const std::size_t bar = inner.find('|');
      const Fields node = record.value("node", Fields());
      const bool several = node.is_array() && node.size() > 1;
      out += several ? inner.substr(bar + 1) : inner.substr(0, bar);
    }
  }
  return out;
}

}  // namespace

std::string record_text(const Fields& record) {
  bool complete = true;
  return filled(template_of(record), with_name(with_packet(record)), complete);
}

std::string predicate_text(const Fields& record) {
  std::string text = template_of(record);
  for (const std::string_view node : {"{node}: ", "{node} ", "{to} "})
    if (text.starts_with(node)) {
      text.erase(0, node.size());
      break;
    }
  bool complete = true;
  return filled(text, with_name(with_packet(record)), complete);
}

std::string seconds_text(core::Instant at) {
  constexpr std::int64_t kPerSecond = 1'000'000'000;
  const std::string fraction = std::to_string(kPerSecond + at.ns % kPerSecond).substr(1);
  return std::to_string(at.ns / kPerSecond) + "." + fraction;
}

std::string RecordText::sentence(const core::Record& record) const {
  return record_text(fields(record));
}

std::string RecordText::predicate(const core::Record& record) const {
  return predicate_text(fields(record));
}

std::string RecordText::sentence(const core::Record& record, const std::vector<core::Member>& nodes) const {
  Fields all = fields(record);
  if (nodes.size() == 1) return record_text(all);
  all["node"] = Fields::array();
  for (const core::Member node : nodes) all["node"].push_back(names_.of(node));
  all.erase("applied");  // it may differ
  return record_text(all);
}

std::string RecordText::name(core::EventId event, const core::Record& record) const {
  const std::string* const called = name_in(record, event);
  return called != nullptr ? inert_text(*called, Keep::nothing) : names_.of(event);
}

Fields RecordText::fields(const core::Record& record) const {
  std::string line;
  json_.append(line, record);
  Fields all = Fields::parse(line);
  if (record.names != nullptr) name_others(all, record);
  return all;
}

}  // namespace tools
