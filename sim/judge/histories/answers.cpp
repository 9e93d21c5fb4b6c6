#include "sim/judge/histories/answers.hpp"

#include <algorithm>

#include "sim/judge/operations/values.hpp"
#include "sim/scenario/workloads.hpp"

namespace tools {

namespace {

using Form = sim::AnswerType;

bool all_of_json(const Json& values, auto&& fits) {
  return std::all_of(values.begin(), values.end(), fits);
}

// An empty slice of Go is written as null.
bool is_list(const Json& value) {
  return value.is_array() || value.is_null();
}

bool is_message_list(const Json& list) {
  return is_list(list) &&
         all_of_json(list, [](const Json& each) { return each.is_array() && each.size() == 2 && is_integer(each[0]); });
}

// An answer repeats the transaction and fills in what was read.
std::string transaction_problem(const Json& asked, const Json& answered, Form form) {
  if (!answered.is_array()) return "its \"txn\" is not a list";
  if (answered.size() != asked.size())
    return "its \"txn\" has " + counted(answered.size(), "operation") + ", not " + std::to_string(asked.size());
  for (std::size_t i = 0; i < asked.size(); ++i) {
    const Json& step = answered[i];
    const bool read = asked[i][0] == "r";
    if (!step.is_array() || step.size() != 3 || step[0] != asked[i][0] || step[1] != asked[i][1] ||
        (!read && step[2] != asked[i][2]))
      return "its \"txn\" has " + shortened(canonical(step)) + " where " + canonical(asked[i]) + " was asked";
    if (read && form == Form::appends && !step[2].is_null() && !step[2].is_array())
      return "it reads " + shortened(canonical(step[2])) + ", which is neither a list nor null";
  }
  return {};
}

// What is wrong with the value of the field, or nothing.
std::string value_problem(const sim::RequestForm& expected, const Json& request, const Json& value) {
  const auto unless = [&](bool fits, const std::string& form) {
    return fits ? std::string{} : "its \"" + std::string{expected.result} + "\" is not " + form;
  };
  switch (expected.answer) {
    case Form::nothing:
    case Form::any:
      return {};
    case Form::integer:
      return unless(is_integer(value), "a signed integer of 64 bits");
    case Form::list:
      return unless(is_list(value), "a list");
    case Form::offsets:
      return unless(value.is_object() && all_of_json(value, is_integer), "an object with an integer for each key");
    case Form::balances:
      return unless(value.is_structured() && all_of_json(value, is_integer),
                    "a list or an object with an integer for each account");
    case Form::messages:
      return unless(value.is_object() && all_of_json(value, is_message_list),
                    "an object with a list of [offset, message] for each key");
    case Form::appends:
    case Form::registers:
      return transaction_problem(request["txn"], value, expected.answer);
  }
  return {};
}

std::string error_problem(const Json& answer) {
  return answer.contains("code") && answer["code"].is_number_integer() ? "" : "an error needs an integer \"code\"";
}

std::string answer_problem(const sim::RequestForm& expected, const Json& request, const Json& answer) {
  if (!answer.is_object()) return "it is not an object";
  if (!answer.contains("type")) return "it has no \"type\"";
  if (answer["type"] == "error") return error_problem(answer);
  const std::string type = std::string{expected.type} + "_ok";
  if (answer["type"] != type) return "its \"type\" is not \"" + type + "\"";
  const std::string field{expected.result};
  if (!field.empty() && !answer.contains(field)) return "it lacks \"" + field + "\"";
  for (const auto& [name, value] : answer.items()) {
    if (name != "type" && name != "msg_id" && name != "in_reply_to" && name != field)
      return "\"" + shortened(name) + "\" does not belong in it";
  }
  return field.empty() ? std::string{} : value_problem(expected, request, answer[field]);
}

}  // namespace

std::vector<std::size_t> check_answers(const std::string& workload, const History& history, Contradictions& found) {
  const sim::TestWorkload& forms = sim::workload_named(workload);
  std::vector<std::size_t> malformed;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const Operation& each = history[i];
    if (each.answer.is_null() && each.result != Operation::Result::ok) continue;
    const std::string request = each.request.at("type").get<std::string>();
    const sim::RequestForm* form = forms.request(request);
    if (form == nullptr) continue;
    const std::string problem = answer_problem(*form, each.request, each.answer);
    if (problem.empty()) continue;
    malformed.push_back(i);
    // What has no clear result has no end either.
    const std::string time = each.end == core::Instant::never() ? " that was asked at " + found.time_text(each.begin)
                                                                : " at " + found.time_text(each.end);
    found.add("malformed-answer",
              found.node(each) + " answered a \"" + request + "\"" + time + " with " +
                  shortened(canonical(each.answer)) + ": " + problem,
              {i});
  }
  return malformed;
}

}  // namespace tools
