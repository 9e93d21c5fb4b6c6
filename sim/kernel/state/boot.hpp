// A loss of power ends a boot of a machine; a crash of its programs does not.
#pragma once

#include <optional>

#include "core/base/time.hpp"

namespace tools::program {

struct Boot {
  std::uint64_t number = 0;
  std::optional<core::Instant> at = core::Instant{};  // by the node's clock; no value: with its next program
};

}  // namespace tools::program
