// Each read of a set returns nearly all that was ever added, so all reads together grow with the square of a test's
// length. But in the order in which the elements were added, a read has few gaps. So it is kept as ranges of adds.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "sim/judge/operations/operation.hpp"

namespace tools {

// Null: the request adds no element to a set.
const Json* added_element(const Json& request);
// Of all adds in the history. Operation::packed has indices into this list.
std::vector<const Json*> added_elements(const History& history);

// Serves one history, while that grows.
class ElementPacker {
 public:
  // Moves the elements of a long read from its answer to Operation::packed, if all are numbers that the history adds.
  // Their order is lost. Final reads stay as they are.
  void pack(const History& history, Operation& read);

 private:
  void catch_up(const History& history);

  std::vector<std::pair<std::uint64_t, std::uint32_t>> adds_;  // elements, ascending, with the indices of their adds
  std::uint32_t add_count_ = 0;
  std::size_t operations_seen_ = 0;
};

void each_packed(const Operation& read, const auto& use) {
  for (const auto& [first, end] : read.packed)
    for (std::uint32_t add = first; add < end; ++add) use(add);
}

}  // namespace tools
