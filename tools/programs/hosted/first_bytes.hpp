// A copy of memory that holds variables, to find what has changed there.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

namespace tools {

class FirstBytes {
 public:
  FirstBytes() = default;
  explicit FirstBytes(std::span<const std::byte> memory);

  // The first position from `from` on at which `memory` differs from the copy, or else its size. Beyond its end, the
  // copy counts as zeros.
  [[nodiscard]] std::size_t next_change(std::span<const std::byte> memory, std::size_t from) const;

 private:
  std::vector<std::byte> bytes_;  // without the zeros at the end
};

}  // namespace tools
