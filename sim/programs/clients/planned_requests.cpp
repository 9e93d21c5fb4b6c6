#include "sim/programs/clients/planned_requests.hpp"

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/base/text/excerpt.hpp"
#include "sim/base/text/group_text.hpp"
#include "sim/judge/operations/values.hpp"
#include "sim/judge/operations/wire.hpp"
#include "sim/scenario/workloads.hpp"

namespace tools {
namespace {

constexpr std::int64_t kMostInRequest = 1'000'000'000'000;  // so that sums fit into 64 bits

using sim::FieldType;
using sim::RequestField;
using sim::RequestForm;

// In a message: {type: add, delta: 0 to 10^12}.
std::string_view words_for(FieldType type) {
  switch (type) {
    case FieldType::any:
      return "any value";
    case FieldType::text:
      return "\"text\"";
    case FieldType::texts:
      return "[\"text\", ...]";
    case FieldType::amount:
      return "0 to 10^12";
    case FieldType::difference:
      return "-10^12 to 10^12";
    case FieldType::offsets:
      return "{\"key\": whole number, ...}";
    case FieldType::appends:
      return "[[r, key, null], [append, key, 1 to 10^12], ...]";
    case FieldType::writes:
      return "[[r, key, null], [w, key, 1 to 10^12], ...]";
  }
  return {};
}

bool is_between(std::int64_t least, const Json& value) {
  return is_integer(value) && value.get<std::int64_t>() >= least && value.get<std::int64_t>() <= kMostInRequest;
}

// Programs choose their offsets, and clients ask for the next one.
bool is_offset(const Json& value) {
  return value.is_number_unsigned() && value.get<std::uint64_t>() <= INT64_MAX;
}

bool is_step(const Json& step, std::string_view write) {
  if (!step.is_array() || step.size() != 3) return false;
  return step[0] == "r" ? step[2].is_null() : step[0] == write && is_between(1, step[2]);
}

bool has_type(const Json& value, FieldType type) {
  const auto each = [&](auto&& is) { return std::all_of(value.begin(), value.end(), is); };
  switch (type) {
    case FieldType::any:
      return true;
    case FieldType::text:
      return value.is_string();
    case FieldType::texts:
      return value.is_array() && each([](const Json& one) { return one.is_string(); });
    case FieldType::amount:
      return is_between(0, value);
    case FieldType::difference:
      return is_between(-kMostInRequest, value);
    case FieldType::offsets:
      return value.is_object() && each(is_offset);
    case FieldType::appends:
      return value.is_array() && each([](const Json& one) { return is_step(one, "append"); });
    case FieldType::writes:
      return value.is_array() && each([](const Json& one) { return is_step(one, "w"); });
  }
  return false;
}

bool has_form(const Json& body, const RequestForm& form) {
  std::size_t fields = 1;  // the type
  for (const RequestField& field : form.fields) {
    const auto value = body.find(field.name);
    if (value == body.end() || !has_type(*value, field.type)) return false;
    ++fields;
  }
  return type_in(body) == form.type && body.size() == fields;
}

std::string words_for(const RequestForm& form) {
  std::string text = "{type: " + std::string(form.type);
  for (const RequestField& field : form.fields)
    text.append(", ").append(field.name).append(": ").append(words_for(field.type));
  return text + "}";
}

}  // namespace

bool is_request_of(const std::string& workload, const Json& body) {
  const auto fits = [&](const RequestForm& form) { return has_form(body, form); };
  return body.is_object() && std::ranges::any_of(sim::workload_named(workload).requests, fits);
}

std::string request_problem(const std::string& workload, const std::string& body) {
  if (is_request_of(workload, Json::parse_or_discard(mark_long_integers(body)))) return {};
  std::vector<std::string> possible;
  for (const RequestForm& form : sim::workload_named(workload).requests) possible.push_back(words_for(form));
  return "is none that the test " + workload + " has: " + cut(body, 80) + "; possible: " + list_text(possible);
}

}  // namespace tools
