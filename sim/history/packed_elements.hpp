// Each read of a set returns nearly all that was ever added, so all reads together grow with the square of a test's
// length. But the elements are 0, 1, 2 and so on, and a read has few gaps. So it is kept as ranges.
#pragma once

#include <cstdint>

#include "sim/history/operation.hpp"

namespace tools {

// Moves the elements of a long read from its answer to Operation::packed, if all are numbers below `bound`. Their order
// is lost. Final reads stay as they are.
void pack_elements(Operation& read, std::size_t bound);

void each_packed(const Operation& read, const auto& use) {
  for (const auto& [first, end] : read.packed)
    for (std::uint32_t element = first; element < end; ++element) use(element);
}

}  // namespace tools
