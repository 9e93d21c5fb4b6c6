// The changes of a disk, and what is lost of them.
#pragma once

#include <string>
#include <vector>

#include "core/base/rng.hpp"
#include "core/base/time.hpp"
#include "sim/kernel/disk/byte_ranges.hpp"

namespace tools::program {

using Mark = std::uint64_t;  // counts the changes of a disk, from 1
constexpr Mark kNoMark = UINT64_MAX;

struct Change {
  enum class Kind : std::uint8_t { write, mapped_write, resize, create, rename, remove };

  Kind kind;
  Mark mark;
  core::Instant at;
};

// Of one file or name. Paths are those of the real machine.
struct Loss {
  Change first, last;
  std::string path{};
  std::string moved_from{};  // rename
  ByteRanges bytes{};
  off_t size_before = 0, size_after = 0;
  bool leaves_zeros = false;  // where an append was
  bool sync_failed = false;
};

// The draws of a torn loss of power. Each depends only on its subject, so both models of a disk draw the same where
// they can.
class Tear {
 public:
  explicit Tear(std::uint64_t key) : key_{key} {}

  [[nodiscard]] Tear of(auto subject) const {
    return Tear{core::mix64(key_ + core::mix64(static_cast<std::uint64_t>(subject)))};
  }
  [[nodiscard]] off_t below(off_t bound) const { return static_cast<off_t>(key_ >> 1) % bound; }
  // The first of these changes to be lost, or kNoMark.
  [[nodiscard]] Mark first_lost(std::vector<Mark> marks) const {
    marks.push_back(kNoMark);
    return std::ranges::min(marks, {}, [&](Mark one) { return of(one).key_; });
  }

 private:
  std::uint64_t key_;
};

}  // namespace tools::program
