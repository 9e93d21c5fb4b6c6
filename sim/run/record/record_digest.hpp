// Adds records to the digest of a run. The order of the words is fixed: any change here changes every digest.
#pragma once

#include "core/base/digest.hpp"
#include "core/trace/record.hpp"

namespace sim {

// First the time, then kind, type, node and peer in one word, then the fields of the kind. Payloads are left out, and
// so is phi, which is a floating-point number.
void absorb(core::Hasher& hasher, const core::Record& record);

// The first words of that. They are all of a `send` or `recv` of the built-in protocol.
[[gnu::always_inline]] inline void absorb_head(core::Hasher& hasher, const core::Record& record) {
  hasher.word(static_cast<std::uint64_t>(record.at.ns));
  hasher.word(static_cast<std::uint64_t>(record.kind) | static_cast<std::uint64_t>(record.type) << 8 |
              static_cast<std::uint64_t>(record.role) << 16 | std::uint64_t{record.node} << 32 |
              std::uint64_t{record.peer} << 48);
  hasher.word(record.number);
  if (record.forgot || record.left) hasher.word(1);
  if (record.kind != core::Kind::recv) hasher.word(record.epoch);
}

}  // namespace sim
