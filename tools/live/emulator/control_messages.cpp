#include "tools/live/emulator/control_messages.hpp"

#include <cstdint>
#include <cstring>

#include "core/base/check.hpp"
#include "core/base/codec.hpp"

namespace tools {
namespace {

using Length = std::uint32_t;

void event_fields(auto& event, auto&& visit) {
  visit(event.depends_on), visit(event.type), visit(event.payload);
  visit(event.client), visit(event.client_number), visit(event.since);
}

// In the order of the bytes. `Message` may be const.
template <class Message>
void fields_of(Message& message, auto&& visit) {
  using Plain = std::remove_const_t<Message>;
  if constexpr (std::is_same_v<Plain, SubmitEvent>) {
    visit(message.ticket), visit(message.single);
    event_fields(message.submission, visit);
  } else if constexpr (std::is_same_v<Plain, sim::ClientLine>) {
    bool has_event = message.event.has_value();
    visit(message.connection.client), visit(message.connection.number), visit(message.wants_id), visit(has_event);
    if constexpr (!std::is_const_v<Message>)
      if (has_event) message.event.emplace();
    if (has_event) event_fields(*message.event, visit);
  } else if constexpr (std::is_same_v<Plain, core::LampReport>) {
    visit(message);
  } else if constexpr (std::is_same_v<Plain, RemoveMember>) {
    visit(message.member);
  }
}

ControlMessage empty_message(std::size_t index) {
  if (index == 0) return EnvironmentChanged{};
  if (index == 1) return LeaveGroup{};
  if (index == 2) return SubmitEvent{};
  if (index == 3) return core::LampReport{};
  if (index == 4) return RemoveMember{};
  if (index == 5) return Terminate{};
  return sim::ClientLine{};
}

ControlMessage message_from(std::string_view bytes) {
  core::Reader in(bytes);
  std::size_t index = 0;
  in.get(index);
  ControlMessage message = empty_message(index);
  std::visit([&](auto& one) { fields_of(one, [&](auto& field) { in.get(field); }); }, message);
  core::check(in.done(), "a control message is complete");
  return message;
}

}  // namespace

std::string to_bytes(const ControlMessage& message) {
  core::Writer out;
  out.put(message.index());
  std::visit([&](const auto& one) { fields_of(one, [&](const auto& field) { out.put(field); }); }, message);
  const std::string body = out.take();
  const auto length = static_cast<Length>(body.size());
  std::string bytes(sizeof length, '\0');
  std::memcpy(bytes.data(), &length, sizeof length);
  return bytes + body;
}

bool ControlMessageReader::next(ControlMessage& message) {
  Length length = 0;
  if (bytes_.size() < sizeof length) return false;
  std::memcpy(&length, bytes_.data(), sizeof length);
  if (bytes_.size() < sizeof length + length) return false;
  message = message_from(std::string_view(bytes_).substr(sizeof length, length));
  bytes_.erase(0, sizeof length + length);
  return true;
}

}  // namespace tools
