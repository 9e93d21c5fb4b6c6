// The first block of a recording: everything that a node's behaviour depends on, except its inputs.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/rng.hpp"
#include "core/base/time.hpp"
#include "core/group/config.hpp"
#include "core/group/placement_policy.hpp"
#include "core/store/persistent_state.hpp"
#include "net/record/format.hpp"
#include "net/wire/frames.hpp"

namespace net {

struct InitialState {
  std::string group{};
  core::Config config{};  // sealed
  core::Member self = core::kNobody;
  std::uint64_t incarnation = 1;
  std::uint64_t first_number = 0;  // number of its first message
  Form form = Form::binary;
  core::Rng rng{};
  core::PersistentState durable{};  // the state that it starts with
  core::Instant origin{};           // machine time at which the live run began; 0 without one
  core::PlacementPolicy placement = core::PlacementPolicy::by_lag;
};

std::string encode(const InitialState& initial_state);
// Nothing if the bytes are not an initial state.
std::optional<InitialState> decode_initial_state(std::string_view bytes, RecordingVersion version);

}  // namespace net
