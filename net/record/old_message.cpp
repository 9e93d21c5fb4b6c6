#include "net/record/old_message.hpp"

#include "core/message/empty_body.hpp"
#include "net/store/old_event.hpp"

namespace net {
namespace {

bool was_added(core::MessageType type, std::string_view field) {
  using enum core::MessageType;
  if (type == heartbeat) return field == "reserved" || field == "rate";
  if (type == fetch) return field == "heard";
  if (type == join || type == leave) return field != "epoch";
  return (type == recover || type == recovery) && (field == "relay" || field == "path" || field == "member");
}

}  // namespace

std::optional<core::Message> get_old_message(core::Reader& in, std::size_t members) {
  core::MessageType type{};
  core::Message message;
  in.get(type), in.get(message.from), in.get(message.sent), in.get(message.number);
  if (type > core::MessageType::settings || message.from >= members) return std::nullopt;
  message.body = core::empty_body(type);
  std::visit(
      [&]<class Body>(Body& body) {
        core::make_room(body, members);
        Body::fields(body, [&](const char* name, auto& field) {
          if (!was_added(type, name)) get_old(in, field);
        });
      },
      message.body);
  return in.ok() ? std::optional{std::move(message)} : std::nullopt;
}

}  // namespace net
