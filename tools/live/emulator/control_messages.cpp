#include "tools/live/emulator/control_messages.hpp"

#include <cstdint>
#include <cstring>

#include "core/base/check.hpp"
#include "core/base/codec.hpp"

namespace tools {
namespace {

using Length = std::uint32_t;

struct Put {
  core::Writer& out;
  void operator()(const EnvironmentChanged&) const {}
  void operator()(const LeaveGroup&) const {}
  void operator()(const SubmitEvent& message) const {
    const core::Submission& event = message.submission;
    out.put(message.ticket), out.put(event.depends_on), out.put(event.type), out.put(event.payload);
    out.put(event.client), out.put(event.client_number);
    out.put(event.since);
  }
  void operator()(const core::LampReport& report) const { out.put(report); }
  void operator()(const RemoveMember& request) const { out.put(request.member); }
};

struct Get {
  core::Reader& in;
  void operator()(EnvironmentChanged&) const {}
  void operator()(LeaveGroup&) const {}
  void operator()(SubmitEvent& message) const {
    core::Submission& event = message.submission;
    in.get(message.ticket), in.get(event.depends_on), in.get(event.type), in.get(event.payload);
    in.get(event.client), in.get(event.client_number);
    in.get(event.since);
  }
  void operator()(core::LampReport& report) const { in.get(report); }
  void operator()(RemoveMember& request) const { in.get(request.member); }
};

ControlMessage empty_message(std::size_t index) {
  if (index == 0) return EnvironmentChanged{};
  if (index == 1) return LeaveGroup{};
  if (index == 2) return SubmitEvent{};
  if (index == 3) return core::LampReport{};
  return RemoveMember{};
}

ControlMessage message_from(std::string_view bytes) {
  core::Reader in(bytes);
  std::size_t index = 0;
  in.get(index);
  ControlMessage message = empty_message(index);
  std::visit(Get{in}, message);
  core::check(in.done(), "a control message is complete");
  return message;
}

}  // namespace

std::string to_bytes(const ControlMessage& message) {
  core::Writer out;
  out.put(message.index());
  std::visit(Put{out}, message);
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
