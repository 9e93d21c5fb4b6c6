// AddressSanitizer forbids the gaps between variables, also to memcpy() and memcmp(), so all this is done by hand.
#include "tools/programs/hosted/first_bytes.hpp"

#include <algorithm>
#include <array>

namespace tools {
namespace {

constexpr std::size_t kBlockBytes = 256;  // with a fixed size, the compiler uses vector instructions
constexpr std::array<std::byte, kBlockBytes> kZeroBlock{};

[[gnu::no_sanitize_address]] bool is_same_block(const std::byte* one, const std::byte* other) {
  std::byte difference{};
  for (std::size_t i = 0; i < kBlockBytes; ++i) difference |= one[i] ^ other[i];
  return difference == std::byte{};
}

[[gnu::no_sanitize_address]] std::byte byte_at(const volatile std::byte* address) {
  return *address;
}

}  // namespace

FirstBytes::FirstBytes(std::span<const std::byte> memory) {
  std::size_t blocks = (memory.size() + kBlockBytes - 1) / kBlockBytes;
  const auto is_zero = [&](std::size_t block) {
    const std::span through = memory.first(std::min(memory.size(), (block + 1) * kBlockBytes));
    return next_change(through, block * kBlockBytes) == through.size();
  };
  while (blocks > 0 && is_zero(blocks - 1)) --blocks;
  bytes_.resize(blocks * kBlockBytes);
  for (std::size_t at = 0; at < std::min(bytes_.size(), memory.size()); ++at) bytes_[at] = byte_at(&memory[at]);
}

std::size_t FirstBytes::next_change(std::span<const std::byte> memory, std::size_t from) const {
  for (std::size_t begin = from - (from % kBlockBytes); begin < memory.size(); begin += kBlockBytes) {
    const std::byte* const first = begin < bytes_.size() ? &bytes_[begin] : kZeroBlock.data();
    const std::size_t end = std::min(begin + kBlockBytes, memory.size());
    if (end - begin == kBlockBytes && is_same_block(&memory[begin], first)) continue;
    for (std::size_t at = std::max(begin, from); at < end; ++at)
      if (byte_at(&memory[at]) != first[at - begin]) return at;
  }
  return memory.size();
}

}  // namespace tools
