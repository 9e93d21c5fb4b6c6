// Messages from the run to the process of a node, over a connection that only the two have.
#pragma once

#include <boost/asio/local/stream_protocol.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

#include "core/apps/city/lamp.hpp"
#include "core/node/node.hpp"
#include "sim/run/world/client_lines.hpp"

namespace tools {

struct EnvironmentChanged {};  // the shared memory log has new changes
struct LeaveGroup {};
struct Terminate {};
struct RemoveMember {
  core::Member member = core::kNobody;
};
struct SubmitEvent {
  core::Submission submission;
  std::uint64_t ticket = 0;  // returned as `number` of the `submit` or `reject` record that answers this
  std::optional<std::uint32_t> single{};  // its place in Scenario::events
};
// A LampReport comes from a lamp of the node.
using ControlMessage = std::variant<EnvironmentChanged, LeaveGroup, SubmitEvent, core::LampReport, RemoveMember,
                                    Terminate, sim::ClientLine>;

std::string to_bytes(const ControlMessage& message);

// Finds the messages in the bytes of the connection.
class ControlMessageReader {
 public:
  void feed(std::string_view bytes) { bytes_ += bytes; }
  // Reads the next message. False: it is not complete yet.
  bool next(ControlMessage& message);

 private:
  std::string bytes_;
};

}  // namespace tools
