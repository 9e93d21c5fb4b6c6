// The file format of recordings. The first line is kRecordingMagic. Blocks follow, each after its length (4 bytes) and
// a hash of its bytes (8 bytes), little-endian. The first block is the initial state. Each other block is one batch of
// the engine: by how much the machine's clock is ahead of the node's, then entries:
//   an input      its index in net::Input, nanoseconds since the previous input, its content
//   an output     128 + 32 * kind + detail, then two bytes of its checksum (see output_checksums.hpp)
//   kUnrecorded   alone in the last block: the size limit was reached, but the node went on
// The newest blocks may still be in a second file (recording_file.hpp). Numbers are encoded as in core/base/codec.hpp,
// signed ones as zigzag().
#pragma once

#include <cstdint>
#include <string_view>

namespace net {

constexpr std::string_view kRecordingMagic = "bellwether-recording 12\n";
// The versions that can be read. A new one begins whenever a released node would answer some input differently.
enum class RecordingVersion : std::uint8_t {
  b5195b8f = 4,
  c8f2b2e2 = 6,
  r54085717 = 7,
  r5d8b98a2 = 8,
  d8e60bbd = 9,
  r4b6fe981 = 10,
  r09a3878d = 11,
  current = 12
};
constexpr std::size_t kBlockHead = 12, kOutputSize = 3;
constexpr std::uint8_t kUnrecorded = 0x7F, kOutput = 0x80;

// 0, -1, 1, -2 ... become 0, 1, 2, 3 ...
constexpr std::uint64_t zigzag(std::int64_t value) {
  return (static_cast<std::uint64_t>(value) << 1) ^ static_cast<std::uint64_t>(value >> 63);
}

constexpr std::int64_t unzigzag(std::uint64_t value) {
  return static_cast<std::int64_t>(value >> 1) ^ -static_cast<std::int64_t>(value & 1);
}

// The `count` lowest bytes of a number, little-endian.
void put_fixed(char* place, std::uint64_t value, std::size_t count);
std::uint64_t get_fixed(const char* place, std::size_t count);

}  // namespace net
