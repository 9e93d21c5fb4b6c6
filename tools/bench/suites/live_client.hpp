// The path of a real client: `bellwether submit` to one of three `bellwether node` with their default settings.
#pragma once

#include <cstddef>

#include "core/group/config.hpp"

namespace bench {

// Seconds from the start of the command to its end, for so many lines of so many bytes; the median of five runs. It
// talks to a follower. Throws std::runtime_error unless every line is acknowledged.
double submit_seconds(core::Storage storage, std::size_t lines, std::size_t bytes);

// Durable nodes get a store of values of 1,000 bytes, and then small puts, one at a time.
struct StateCost {
  double median_s = 0, longest_s = 0;  // of a put
  std::size_t peak_bytes = 0;          // of a node's memory
};
StateCost cost_of_state(std::size_t megabytes);

}  // namespace bench
