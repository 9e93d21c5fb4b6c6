// Fingerprints of what the explorer meets: equal ones mean that the same can follow.
#pragma once

#include "sim/run/stepped/process.hpp"

namespace sim {

[[nodiscard]] inline bool begins_to_lead(const core::Record& fact) {
  return fact.kind == core::Kind::role && fact.role == core::Role::leader;
}

// Never 0, which means `none`.
std::uint64_t fingerprint_of(const core::Message& message);
// 0: the fact decides nothing, since Ghost does not judge it.
std::uint64_t fingerprint_of(const core::Record& fact);
// For Reaction::observed.
std::uint64_t observed_in(const Reaction& reaction);
// REQUIRES: `observed` is set.
core::Digest fingerprint_of(const Reaction& reaction);
// Outline::key and Outline::fingerprint. REQUIRES: the rest of the outline is up to date.
void set_fingerprints(Outline& outline, core::Member member, const core::Timing& timing);

}  // namespace sim
