#include "net/api/event_request.hpp"

#include <utility>

#include "net/wire/json_value.hpp"
#include "net/wire/limits.hpp"
#include "net/wire/plain_json.hpp"

namespace net {
namespace {

// With these, a client could turn lights green or allot ambulances.
bool needs_key(std::string_view type) {
  return type.starts_with("dispatch.") || type.starts_with("lights.");
}

bool is_reserved(std::string_view type) {
  return type == core::kMemberAdmitted || type == core::kStoreOpened;
}

EventRequest read_submission(const Json& event, const JsonReader& reader) {
  EventRequest read;
  reader.get(event, "payload", read.event.payload);
  if (event.contains("type")) read.event.type = text_at(event, "type");
  if (event.contains("depends_on"))
    for (const Json& one : list_at(event, "depends_on", kMaxCauses))
      reader.get(one, read.event.depends_on.emplace_back());
  read.chain = event.contains("chain") && truth_at(event, "chain");
  return read;
}

EventRequest read_operation(const Json& request, std::string_view type, const JsonReader& reader) {
  using enum core::KeyValueOperation::Kind;
  core::KeyValueOperation operation{type == "KV_PUT" ? put : type == "KV_GET" ? get : type == "KV_CAS" ? cas : erase};
  reader.get(request, "key", operation.key);
  if (operation.has_value()) reader.get(request, "value", operation.value);
  operation.if_missing = operation.kind == cas && field_at(request, "old").is_null();
  if (operation.kind == cas && !operation.if_missing) reader.get(request, "old", operation.expected.emplace());
  return {.event = core::key_value_event(operation), .operation = operation.kind};
}

bool read_plain_event(PlainJsonReader& in, EventRequest& read) {
  bool has_payload = false;
  const auto field = [&](std::string_view key) {
    if (key == "payload") return has_payload = in.text(read.event.payload);
    if (key == "type") return in.text(read.event.type);
    return key == "chain" && in.truth(read.chain);
  };
  const std::string& type = read.event.type;
  return in.object(field) && has_payload && read.event.payload.size() <= kMaxPayload && type.size() <= kMaxText &&
         !needs_key(type) && !is_reserved(type);
}

}  // namespace

bool is_event_request(std::string_view type) {
  return type == "SUBMIT_EVENT" || type == "KV_PUT" || type == "KV_GET" || type == "KV_CAS" || type == "KV_DELETE";
}

EventRequest read_event_request(const Json& request, const core::Config& config, bool trusted) {
  const JsonReader reader(config);
  const std::string type = text_at(request, "type");
  EventRequest read = type == "SUBMIT_EVENT" ? read_submission(field_at(request, "event"), reader)
                                             : read_operation(request, type, reader);
  core::Submission& event = read.event;
  if (request.contains("client") || request.contains("number")) {
    event.client = name_at(request, "client");
    event.client_number = number_at(request, "number");
    // The `seq` of an acknowledgement, from which clients take it, may be null.
    if (request.value("since", Json()).is_number_unsigned()) event.since = number_at(request, "since");
  }
  read.may_skip = request.contains("may_skip") && truth_at(request, "may_skip");
  if (event.payload.size() > kMaxPayload)
    throw BadValue(std::string(read.operation ? "has a key and values" : "has a `payload`") + " of more than " +
                   std::to_string(kMaxPayload) +
                   (read.operation ? " bytes, with up to 11 for their lengths" : " bytes"));
  if (is_reserved(event.type)) throw BadValue("has the `type` " + event.type + ", which is the group's own");
  if (needs_key(event.type) && !trusted)
    throw BadValue("has the `type` " + event.type + ", which only members may submit; use --key");
  read.id = dumped(request.value("request", Json()));
  return read;
}

std::optional<EventRequest> read_plain_request(std::string_view line, std::string_view group) {
  PlainJsonReader in{line};
  EventRequest read;
  bool has_type = false, has_event = false, has_number = false;
  const auto field = [&](std::string_view key) {
    std::string_view word;
    if (key == "type") return has_type = in.word(word) && word == "SUBMIT_EVENT";
    if (key == "group") return in.word(word) && word == group;
    if (key == "client") return in.text(read.event.client) && wrong_in_name(read.event.client).empty();
    if (key == "number") return has_number = in.number(read.event.client_number);
    if (key == "since") return !read.event.client.empty() && in.number(read.event.since.emplace());
    if (key == "may_skip") return in.truth(read.may_skip);
    if (key == "event") return !std::exchange(has_event, true) && read_plain_event(in, read);
    std::uint64_t id = 0;
    if (key != "request" || !in.number(id)) return false;
    read.id.clear();
    append_json(read.id, id);
    return true;
  };
  if (!in.object(field) || !in.end() || !has_type || !has_event || has_number == read.event.client.empty())
    return std::nullopt;
  return read;
}

}  // namespace net
