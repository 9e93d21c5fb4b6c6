#include "sim/explore/fingerprints.hpp"

#include "sim/explore/enabled_steps.hpp"

namespace sim {
namespace {

void hash_timers(StateHasher& hasher, const Process& process) {
  for (const core::Timer timer : kFired) {
    const std::uint32_t bit = 1U << static_cast<unsigned>(timer);
    const std::uint32_t kind = (process.immediate_timers & bit) * 2 + (process.slow_timers & bit);
    hasher.word(has_effect(*process.node, timer) ? 1 + kind : 0);
  }
}

void hash_disk(StateHasher& hasher, const core::PersistentState& disk) {
  hasher.word(~std::uint64_t{0});
  hash(hasher, disk.promised), hash(hasher, disk.vote), hash(hasher, disk.log), hash(hasher, disk.pending);
  hash(hasher, disk.last_number), hash(hasher, disk.crashes);
}

}  // namespace

std::uint64_t fingerprint_of(const core::Message& message) {
  StateHasher hasher;
  hash(hasher, message);
  return hasher.digest().high | 1;
}

std::uint64_t fingerprint_of(const core::Record& fact) {
  const bool leads = fact.kind == core::Kind::role && fact.role == core::Role::leader;
  if (!leads && fact.kind != core::Kind::submit && fact.kind != core::Kind::commit &&
      fact.kind != core::Kind::deliver && fact.kind != core::Kind::crash && fact.kind != core::Kind::lie)
    return 0;
  StateHasher hasher;
  hasher.word(static_cast<std::uint64_t>(fact.kind)), hasher.word(fact.epoch), hasher.word(fact.seq);
  hash(hasher, fact.id);
  return hasher.digest().high | 1;
}

// Writes that are held follow from the states of the node and of the disk.
core::Digest fingerprint_of(const Process& process, core::Member member) {
  StateHasher hasher;
  hasher.word(member);
  if (process.node) {
    hash(hasher, *process.node);
    hash_timers(hasher, process);
  }
  if (!process.node || process.disk_hangs) hash_disk(hasher, process.disk);
  for (const HeldEffect& one : process.held)
    if (one.fingerprint != 0) hasher.word(one.fingerprint);
  return hasher.digest();
}

}  // namespace sim
