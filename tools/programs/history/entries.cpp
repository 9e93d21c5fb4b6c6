#include "tools/programs/history/entries.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "sim/judge/operations/values.hpp"
#include "sim/judge/operations/wire.hpp"
#include "sim/programs/clients/planned_requests.hpp"
#include "sim/scenario/workloads.hpp"

namespace tools {
namespace {

// Where the value is in the request and in the answer. "": nowhere; "*": it is an object with all their fields.
struct ValuePlace {
  std::string_view f, request, answer;
};

// The key of a register, and the pair of a `cas`, are placed apart.
std::string_view place_in_request(const sim::RequestForm& form, sim::DataModel model) {
  if (model == sim::DataModel::registers) return form.type == "write" ? "value" : "";
  if (form.fields.size() == 1) return form.fields.front().name;
  return form.fields.empty() ? "" : "*";
}

ValuePlace place_of(const std::string& workload, const std::string& f) {
  const sim::TestWorkload& tested = sim::workload_named(workload);
  for (const sim::RequestForm& form : tested.requests)
    if (!form.sets_up && (form.type == f || form.type == "txn"))  // Elle does not look at `f`
      return {form.type, place_in_request(form, tested.model), form.result};
  std::string known;
  for (const sim::RequestForm& form : tested.requests)
    if (!form.sets_up) known.append(known.empty() ? "" : ", ").append(form.type);
  throw BadEntry("`f` is " + (f.empty() ? "missing" : excerpt_of(f)) + "; " + workload + " has " + known +
                 ". Is -w right?");
}

// The only field of a body beside its type, or an object of several.
Json value_in_body(Json body) {
  body.erase("type");
  if (body.size() > 1) return body;
  return body.empty() ? Json() : body.front();
}

Json value_of(const Operation& operation, bool answered) {
  const Json& request = operation.request;
  const bool tells = answered && operation.result == Operation::Result::ok && operation.answer.size() > 1;
  if (!request.contains("key") || request["type"] == "send" || request.contains("owner"))
    return value_in_body(tells ? operation.answer : request);
  if (request["type"] == "cas") return Json::array({request["key"], Json::array({request["from"], request["to"]})});
  return Json::array({request["key"], (tells ? operation.answer : request).value("value", Json())});
}

void require_pair(const Json& value, const char* form) {
  if (value.is_array() && value.size() == 2) return;
  throw BadEntry("`value` has " + shortened(canonical(value)) + " where " + form + " is expected");
}

std::string keyword_in(const Json& word) {
  return word.is_string() ? std::string{without_colon(word.text())} : "";
}

Json steps_in(Json steps, const std::string& workload) {
  const std::string write = sim::has_model(workload, sim::DataModel::txn_lists) ? "append" : "w";
  const auto fits = [&](Json& step) {
    if (!step.is_array() || step.size() != 3) return false;
    step[0] = keyword_in(step[0]);
    return step[0] == "r" || step[0] == write;
  };
  if (steps.is_array() && std::all_of(steps.begin(), steps.end(), fits)) return steps;
  throw BadEntry("`value` is " + shortened(canonical(steps)) + "; " + workload + R"( expects [["r", key, value], [")" +
                 write + "\", key, value], ...]. Is -w right?");
}

// Jepsen's locks have no owners. Their values mean nothing, except as [key, value] in a test of several locks.
Json lock_in(const Json& value, const Json& key) {
  if (value.is_object() && value.contains("key")) return {{"key", value["key"]}, {"owner", value["owner"]}};
  return {{"key", value.is_array() && value.size() == 2 ? value[0] : key}, {"owner", nullptr}};
}

// Some tests add fields of their own.
Json transfer_in(const Json& value) {
  Json transfer = Json::object();
  for (const char* field : {"from", "to", "amount"})
    if (value.is_object() && value.contains(field)) transfer[field] = value[field];
  return transfer;
}

// Maelstrom names an error first in a list. Only these two tell something about the store.
Json refusal_in(Json error) {
  if (error.is_array() && !error.empty()) error = Json(error.front());
  if (error == 20 || keyword_in(error) == "key-does-not-exist") return {{"type", "error"}, {"code", 20}};
  if (error == 22 || keyword_in(error) == "precondition-failed") return {{"type", "error"}, {"code", 22}};
  return nullptr;
}

}  // namespace

// Within an instant requests come first, since the checkers take operations that touch for concurrent; but a process
// has one operation at a time. An open result has no time of its own, and its process asks no more.
std::vector<Json> entries_of(const History& history, const core::Config& group) {
  constexpr std::array kTypes{"ok", "fail", "info"};  // by Operation::Result
  std::multimap<std::pair<core::Instant, bool>, Json> by_time;
  std::map<std::uint32_t, core::Instant> ended;  // by client
  for (const Operation& each : history) {
    const auto entry = [&](const char* type, core::Instant at, bool answered) {
      Json json{{"index", 0},
                {"time", at.ns},
                {"process", each.client},
                {"node", group.members[each.node].name},
                {"type", type},
                {"f", each.request["type"]},
                {"value", value_of(each, answered)}};
      if (each.last) json["final"] = true;
      if (answered && each.result != Operation::Result::ok)
        json["error"] = each.answer.is_null() ? Json("timeout") : each.answer.value("code", Json());
      return json;
    };
    const core::Instant end = each.end < core::Instant::never() ? each.end : each.begin;
    by_time.insert({{each.begin, ended[each.client] == each.begin}, entry("invoke", each.begin, false)});
    by_time.insert({{end, true}, entry(kTypes[static_cast<std::size_t>(each.result)], end, true)});
    ended[each.client] = end;
  }
  std::vector<Json> entries;
  for (auto& [at, entry] : by_time) {
    entry["index"] = entries.size();
    entries.push_back(std::move(entry));
  }
  return entries;
}

std::string_view without_colon(std::string_view word) {
  return word.substr(word.starts_with(':') ? 1 : 0);
}

Json EntryForm::request(FileEntry& entry) const {
  const ValuePlace place = place_of(workload, entry.f);
  Json value = std::move(entry.value), body = Json::object();
  body.reserve(place.f == "cas" ? 4 : 3);
  body["type"] = place.f;
  if (place.f == "txn") return {{"type", "txn"}, {"txn", steps_in(std::move(value), workload)}};
  if (keyed) {
    require_pair(value, "[key, value]");
    body["key"] = std::move(value[0]);
    value = std::move(value[1]);
  } else if (sim::has_model(workload, sim::DataModel::registers)) {
    body["key"] = entry.key.value_or(0);
  }
  if (sim::has_model(workload, sim::DataModel::locks)) value = lock_in(value, entry.key.value_or(nullptr));
  if (place.f == "transfer") value = transfer_in(value);
  if (place.f == "cas") {
    require_pair(value, "[old, new]");
    body["from"] = value[0];
    body["to"] = value[1];
  }
  if (place.request == "*" && value.is_object() && !value.contains("type")) body.update(value);
  if (place.request != "*" && !place.request.empty()) body[std::string{place.request}] = std::move(value);
  if (!is_request_of(workload, body)) throw BadEntry("this request " + request_problem(workload, body_text(body)));
  return body;
}

Json EntryForm::answer(const Json& request, FileEntry& entry) const {
  const std::string &type = entry.type, &f = entry.f;
  const ValuePlace place = place_of(workload, type_in(request));
  if (!f.empty() && place.f != "txn" && f != place.f)
    throw BadEntry("this ends a " + excerpt_of(f) + ", but its process has invoked a " + excerpt_of(place.f));
  if (type != "ok") return type == "fail" ? refusal_in(std::move(entry.error)) : Json();
  Json value = std::move(entry.value), body;
  body["type"] = std::string{place.f} + "_ok";
  if (place.answer.empty()) return body;
  if (keyed) {
    require_pair(value, "[key, value]");
    value = std::move(value[1]);
  }
  body[std::string{place.answer}] = place.f == "txn" ? steps_in(std::move(value), workload) : std::move(value);
  return body;
}

}  // namespace tools
