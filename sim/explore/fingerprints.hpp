// Fingerprints of what the explorer meets: equal ones mean that the same can follow.
#pragma once

#include "sim/explore/state.hpp"

namespace sim {

// Never 0, which means `none`.
std::uint64_t fingerprint_of(const core::Message& message);
// 0: the fact decides nothing, since Ghost does not judge it.
std::uint64_t fingerprint_of(const core::Record& fact);
core::Digest fingerprint_of(const Process& process, core::Member member);

}  // namespace sim
