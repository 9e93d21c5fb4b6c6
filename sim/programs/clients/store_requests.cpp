#include "sim/programs/clients/store_requests.hpp"

#include <initializer_list>
#include <utility>

#include "core/apps/key_value/key_value.hpp"
#include "sim/judge/operations/values.hpp"
#include "sim/programs/clients/service.hpp"

namespace tools {
namespace {

// The store's keys and values are words. JSON has spaces only in strings, where an escape means the same.
std::string word_of(const Json& value) {
  std::string word;
  for (const char c : canonical(value)) c == ' ' ? word += "\\u0020" : word += c;
  return word;
}

}  // namespace

std::variant<core::Submission, Json> event_for(const Json& request) {
  const Json type = request.value("type", Json());
  const auto operation = [&](std::string words,
                             std::initializer_list<const char*> fields) -> std::variant<core::Submission, Json> {
    for (const char* field : fields) {
      if (!request.contains(field)) return service_error(kMalformedRequest, "the request has no " + std::string(field));
      words += ' ' + word_of(request[field]);
    }
    return *core::key_value_event(words);
  };
  if (type == "read") return operation("get", {"key"});
  if (type == "write") return operation("put", {"key", "value"});
  if (type == "cas") return operation("cas", {"key", "from", "to"});
  return unsupported_request(request);
}

Json answer_for(const Json& request, std::string_view result) {
  if (request["type"] == "submit") return {{"type", "submit_ok"}};
  constexpr std::string_view equals = " = ", differs = ", not ";  // no word has a space
  std::string_view value = result.substr(result.find(equals) + equals.size());
  const std::size_t end = value.find(differs);
  value = value.substr(0, end);
  if (value == "none") return service_error(kNoSuchKey, "the key does not exist");
  if (end != std::string_view::npos) return service_error(kOtherValue, "the value is " + std::string(value));
  const std::string type = request["type"];
  if (type == "read") return {{"type", "read_ok"}, {"value", Json::parse(value)}};
  return {{"type", type + "_ok"}};
}

// A node's own events are decided in the order of their numbers. If one was passed over, a snapshot has replaced its
// entry, and the result with it.
std::vector<PendingRequests::Answered> PendingRequests::on(const core::Record& record) {
  std::vector<Answered> all;
  if (record.kind == core::Kind::application) result_ = record.more->detail;
  if (record.kind != core::Kind::ack && record.kind != core::Kind::reject) return all;
  while (!requests_.empty() && requests_.begin()->first <= record.id) {
    auto decided = requests_.extract(requests_.begin());
    Json answer = service_error(kUnknownResult, "this node was away, and does not know the result");
    if (decided.key() == record.id)
      answer = record.kind == core::Kind::ack ? answer_for(decided.mapped().body, result_)
                                              : service_error(kUnavailable, "rejected: " + record.more->text);
    all.push_back({std::move(decided.mapped()), std::move(answer)});
  }
  return all;
}

}  // namespace tools
