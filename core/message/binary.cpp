#include "core/message/binary.hpp"

#include "core/message/empty_body.hpp"
#include "core/message/validate.hpp"

namespace core {

void put_binary(Writer& out, const Message& message) {
  out.put(message.type());
  out.put(message.from);
  out.put(message.sent);
  out.put(message.number);
  std::visit([&](const auto& body) { out.put(body); }, message.body);
}

std::string to_binary(const Message& message) {
  std::string bytes;
  bytes.reserve(size_of(message));
  Writer out{std::move(bytes)};
  put_binary(out, message);
  return out.take();
}

std::optional<Message> get_binary(Reader& in, std::size_t members) {
  std::uint64_t type = 0;
  Message message;
  in.get(type);
  in.get(message.from);
  in.get(message.sent);
  in.get(message.number);
  if (type >= kMessageTypes) return std::nullopt;
  message.body = empty_body(static_cast<MessageType>(type));
  std::visit(
      [&](auto& body) {
        make_room(body, members);
        in.get(body);
      },
      message.body);
  if (!in.ok() || !validate(message, members)) return std::nullopt;
  return message;
}

std::optional<Message> from_binary(std::string_view bytes, std::size_t members) {
  Reader in(bytes);
  std::optional<Message> message = get_binary(in, members);
  return in.done() ? std::move(message) : std::nullopt;
}

}  // namespace core
