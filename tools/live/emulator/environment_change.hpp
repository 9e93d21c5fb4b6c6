// A change that a fault makes to the links, a clock or a disk of a live group. The run writes it to the shared memory
// log; each node's process reads it there.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "sim/hardware/machine/disk.hpp"
#include "sim/hardware/network/network.hpp"

namespace tools {

struct ClockChange {
  core::Instant at;  // run time
  core::Member member = core::kNobody;
  std::uint32_t ppm = 0;  // the drift plus sim::Clock::kMostPpm, so never negative
};
struct DiskChange {
  core::Member member = core::kNobody;
  bool full = false;
  bool hangs = false;
  std::optional<std::uint32_t> slow;  // the index of the fault that makes it slow
};
struct LiarChange {
  core::Member member = core::kNobody;
  bool lies = false;
};
struct SilenceChange {
  core::Member member = core::kNobody;
  bool silent = false;  // its peers do not learn that connections to it break or are refused
};

using EnvironmentChange = std::variant<sim::LinkChange, ClockChange, DiskChange, LiarChange, SilenceChange>;

std::string to_bytes(const EnvironmentChange& change);
// REQUIRES: `bytes` were made by to_bytes().
EnvironmentChange environment_change_from(std::string_view bytes);

}  // namespace tools
