// Checksums of a node's outputs. Each covers its output and all outputs before it; two bytes of it are recorded. A
// replay that differs is noticed at the first different output with probability 1 - 2^-16, at the next one at the
// latest with 1 - 2^-32, and so on.
// Messages and new events are hashed byte by byte. Log entries and records refer to events that were inputs or have
// been hashed before, so only their ids and positions are hashed.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/apps/city/lamp.hpp"
#include "core/group/config.hpp"
#include "core/step/effects.hpp"
#include "net/record/hash64.hpp"

namespace net {

struct OutputChecksum {
  core::Effect::Kind kind{};
  // persist: index in core::WriteAheadRecord; send: message type; fact: record kind; command: core::LampCommand::Action
  std::uint8_t detail = 0;
  std::uint16_t hash = 0;
  friend bool operator==(const OutputChecksum&, const OutputChecksum&) = default;
};

class OutputChecksums {
 public:
  OutputChecksum persist(const core::WriteAheadRecord& record);
  OutputChecksum send(core::Member to, const core::Message& message, std::string_view written);
  OutputChecksum record(const core::Record& record);
  OutputChecksum lamp_command(const core::LampCommand& command);

 private:
  OutputChecksum next(core::Effect::Kind kind, std::size_t detail);

  Hash64 hash_;
  std::uint64_t last_message_ = UINT64_MAX;  // number of the last message sent
  std::uint64_t message_hash_ = 0;           // the hash of its bytes
};

}  // namespace net
