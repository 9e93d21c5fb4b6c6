// What the clients of loads and the members say to each other: the client API as plain values.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/client/reply.hpp"
#include "core/event/submission.hpp"

namespace sim {

struct ClientConnection {
  std::uint32_t client = 0;
  std::uint32_t number = 0;  // among those of the client
  friend bool operator==(const ClientConnection&, const ClientConnection&) = default;
};

struct ClientLine {
  ClientConnection connection{};
  std::optional<core::Submission> event{};  // no value: it asks for the status
  bool wants_id = false;                    // of the event, as soon as that is accepted
};

struct MemberLine {
  enum class Kind : std::uint8_t {
    status,
    accepted,
    reply,
    reset  // all connections to the member are broken
  } kind = Kind::status;
  core::Member member = core::kNobody;
  ClientConnection connection{};
  core::NodeReport report{};  // status
  std::uint64_t number = 0;   // accepted, reply: of the request
  core::EventId event{};      // accepted
  core::Reply reply{};
  core::Seq seq = 0;     // reply: if it is ordered, and the member knows where
  std::string reason{};  // reply: of a rejection
};

}  // namespace sim
