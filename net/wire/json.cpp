#include "net/wire/json.hpp"

#include "core/message/empty_body.hpp"
#include "core/message/validate.hpp"
#include "net/wire/json_value.hpp"

namespace net {
namespace {

core::Epoch epoch_of(const core::Message& message) {
  return std::visit(
      [](const auto& body) -> core::Epoch {
        if constexpr (requires { body.epoch; }) return body.epoch;
        return 0;
      },
      message.body);
}

// Frees what it contains, from the inside. A JSON value's destructor would first move all its parts into a list, in
// case they nest deeper than the stack allows; that would cost a tenth of the time of a message. REQUIRES: its depth is
// limited.
void free_parts(Json& json) {
  if (!json.is_structured()) return;
  for (Json& part : json) free_parts(part);
  json.clear();
}

std::string to_json(const core::Message& message, const core::Config& config, const std::string& group, bool raw) {
  const JsonWriter writer(config, raw);
  Json json{{"type", core::name_of(message.type())},
            {"sender_id", writer.of(message.from)},
            {"timestamp", writer.of(message.sent)},
            {"number", message.number},
            {"group", group},
            {"epoch", epoch_of(message)}};
  std::visit([&](const auto& body) { writer.add(json, body); }, message.body);
  // Names are text even then. Those in a damaged recording need not be UTF-8.
  std::string text = raw ? json.dump_lossy() : json.dump();
  free_parts(json);
  return text;
}

core::Message message_of(Json& json, const core::Config& config, const std::string& group) {
  const JsonReader reader(config);
  std::string type, sent_to;
  core::Message message;
  if (!json.is_object()) throw BadValue("is not an object");
  reader.get(json, "type", type);
  reader.get(json, "group", sent_to);
  if (sent_to != group) throw BadValue("is of group " + sent_to + ", not of " + group);
  reader.get(json, "sender_id", message.from);
  reader.get(json, "timestamp", message.sent);
  if (json.contains("number")) reader.get(json, "number", message.number);
  const std::optional<core::MessageType> named = message_type_named(type);
  if (!named) throw BadValue("`type` " + type + " is not a message type of members");
  message.body = core::empty_body(*named);
  if (*named == core::MessageType::leave && !json.contains("as_of")) json["as_of"] = 0U;  // see core::Leave
  std::visit([&](auto& body) { reader.get(json, body); }, message.body);
  if (!core::validate(message, config.size())) throw BadValue(type + " has invalid content");
  return message;
}

}  // namespace

std::optional<core::MessageType> message_type_named(std::string_view name) {
  for (std::size_t i = 0; i < core::kMessageTypes; ++i)
    if (const auto type = static_cast<core::MessageType>(i); core::name_of(type) == name) return type;
  return std::nullopt;
}

std::string to_json(const core::Message& message, const core::Config& config, const std::string& group) {
  try {
    return to_json(message, config, group, false);
  } catch (const Json::Error&) {  // some bytes are not UTF-8
    return to_json(message, config, group, true);
  }
}

std::variant<core::Message, std::string> from_json(std::string_view text, const core::Config& config,
                                                   const std::string& group) {
  Json json = parse_received(text);
  if (json.is_null()) return std::string("is not JSON");
  try {
    core::Message message = message_of(json, config, group);
    free_parts(json);
    return message;
  } catch (const BadValue& bad) {
    return std::string(bad.what());
  }
}

}  // namespace net
