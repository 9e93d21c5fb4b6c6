#include "tools/runs/trace/record_words.hpp"

#include <algorithm>

#include "sim/base/text/group_text.hpp"
#include "sim/base/text/json.hpp"
#include "sim/judge/verdict/names.hpp"
#include "tools/runs/trace/field_writer.hpp"

namespace tools {
namespace {

constexpr std::size_t kUsualFields = 8;

// A thousandth of the number, to one decimal: 8125 is "8.1".
std::string thousandths(std::uint64_t value) {
  return std::to_string(value / 1000) + "." + std::to_string(value / 100 % 10);
}

std::string word_of(const Json& value) {
  return value.is_string() ? value.text() : json_text(value);
}

}  // namespace

RecordWords::RecordWords(const core::Record& record, const sim::Scenario& scenario) : kind_{record.kind} {
  fields_.reserve(kUsualFields);
  record_form::FieldWriter{*this, record, scenario, record_form::OtherEvents::by_name}.write();
  if (record.names != nullptr) call_event_by_name();
}

RecordWords::RecordWords(const Json& record) : kind_{core::kind_named(record["kind"].text())} {
  for (const auto& [name, value] : record.items()) add(name, value);
  add_packet(record["body"]);
  call_event_by_name();
}

const RecordWords::Field* RecordWords::find(std::string_view name) const {
  const auto found = std::find_if(fields_.rbegin(), fields_.rend(), [&](const Field& one) { return one.name == name; });
  return found == fields_.rend() ? nullptr : &*found;
}

void RecordWords::text(std::string_view name, std::string_view value) {
  fields_.push_back({std::string{name}, std::string{value}, !value.empty()});
  if (name == "step") std::ranges::replace(fields_.back().text, '_', ' ');
}

void RecordWords::texts(std::string_view name, const std::vector<std::string>& values) {
  fields_.push_back({std::string{name}, list_text(values), !values.empty(), values.size() > 1});
}

// No sentence shows the body of a message, which may be large.
void RecordWords::raw(std::string_view name, std::string_view json) {
  if (name != "body" || !kind_ || !is_about_message(*kind_))
    add(name, Json::parse(json));
  else if (json.find("\"sockets\"") != std::string_view::npos)
    add_packet(Json::parse(json));
}

void RecordWords::count(std::string_view name, std::uint64_t value) {
  fields_.push_back({std::string{name}, std::to_string(value), value != 0});
  if (name == "waited") fields_.back().text = sim::in_seconds(core::Duration{static_cast<std::int64_t>(value)});
  if (name == "phi_milli") fields_.back().text = thousandths(value);
}

void RecordWords::add(std::string_view name, const Json& value) {
  if (value.is_string()) return text(name, value.text());
  if (value.is_number_unsigned()) return count(name, value);
  if (!value.is_array())
    return fields_.push_back({std::string{name}, json_text(value), !value.empty() && value != false && value != 0});
  std::vector<std::string> words;
  for (const Json& one : value) words.push_back(word_of(one));
  texts(name, words);
}

// The packet of a server has its sockets and its text in its body.
void RecordWords::add_packet(const Json& body) {
  if (!body.contains("sockets") || body.contains("type")) return;
  for (const char* field : {"sockets", "text"})
    if (body[field].is_string()) text(field, body[field].text());
}

void RecordWords::call_event_by_name() {
  const Field* const event = find("event");
  const Field* const name = find("name");
  if (event == nullptr || name == nullptr) return;
  const std::string id = event->text, called = name->text;
  text("id", id);
  text("event", called);
}

}  // namespace tools
