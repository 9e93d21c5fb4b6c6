#include "sim/run/stepped/fingerprints.hpp"

#include "core/elect/bully_election.hpp"
#include "core/placement/placement.hpp"
#include "sim/run/stepped/state_hasher.hpp"

namespace sim {
namespace {

bool is_judged(const core::Record& fact) {
  using core::Kind;
  return begins_to_lead(fact) || fact.kind == Kind::submit || fact.kind == Kind::commit || fact.kind == Kind::deliver ||
         fact.kind == Kind::restart || fact.kind == Kind::crash || fact.kind == Kind::lie;
}

void hash_disk(StateHasher& hasher, const core::PersistentState& disk) {
  hasher.word(~std::uint64_t{0});
  hash(hasher, disk.promised), hash(hasher, disk.vote), hash(hasher, disk.log), hash(hasher, disk.pending);
  hash(hasher, disk.last_number), hash(hasher, disk.crashes), hash(hasher, disk.takeover_backoff);
  hash(hasher, disk.applied());
  if (disk.snapshot != nullptr) hasher.word(disk.snapshot->checksum);  // the log may lack its entries
}

void hash_output(StateHasher& hasher, const Output& output) {
  if (output.fingerprint != 0) hasher.word(output.fingerprint), hasher.word(output.effect.to);
}

// Where a crash can cut `sync` short depends on the number of effects, and what it loses on the writes among them.
void hash_held_writes(StateHasher& hasher, const Process& process) {
  core::PersistentState disk = *process.disk;
  for (const Output& held : process.held) {
    hash(hasher, held.effect.kind);
    if (held.effect.kind != core::Effect::Kind::persist) continue;
    disk.apply(held.of->persists()[held.effect.index]);
    hash_disk(hasher, disk);
  }
}

// After so many of its heartbeats, a leader forgets its back-off: see TakeoverBackoff::on_leading(). One that has none
// gets it only from a disk that hangs.
std::uint64_t heartbeats_that_count(const Process& process, const core::Timing& timing) {
  const core::NodeParts& node = process.node->parts();
  const bool backs_off = process.disk_may_hang || node.placement->takeover_wait() != timing.heartbeat_interval;
  return node.role == core::Role::leader && backs_off ? node.epochs.followed().heartbeat_count : 0;
}

}  // namespace

std::uint64_t fingerprint_of(const core::Message& message) {
  StateHasher hasher;
  hash(hasher, message);
  return hasher.digest().high | 1;
}

std::uint64_t fingerprint_of(const core::Record& fact) {
  if (!is_judged(fact)) return 0;
  StateHasher hasher;
  hash(hasher, fact.kind), hash(hasher, fact.node), hash(hasher, fact.epoch), hash(hasher, fact.seq);
  hash(hasher, fact.id);
  if (fact.event != nullptr) hash(hasher, fact.event->depends_on);
  if (fact.kind == core::Kind::lie) hash(hasher, fact.more->text);
  return hasher.digest().high | 1;
}

std::uint64_t observed_in(const Reaction& reaction) {
  StateHasher hasher;
  bool any = reaction.inconsistency != nullptr;
  if (any) hasher.text(reaction.inconsistency);
  for (const Output& output : reaction.outputs)
    if (output.message == nullptr && output.fingerprint != 0) hasher.word(output.fingerprint), any = true;
  hash(hasher, reaction.log);
  return any ? hasher.digest().high | 1 : 0;
}

core::Digest fingerprint_of(const Reaction& reaction) {
  StateHasher hasher;
  hash(hasher, reaction.observed), hash(hasher, reaction.crash_points);
  hash(hasher, reaction.crashes), hash(hasher, reaction.cut_short), hash(hasher, reaction.cuts_log);
  for (const Output& output : reaction.outputs)
    if (output.message != nullptr) hash_output(hasher, output), hash(hasher, output.message->from);
  return hasher.digest();
}

// What is on the disk of a live node follows from its state, unless the disk hangs. If it does not, the node is wrong,
// so the key does not rely on that.
void set_fingerprints(Outline& outline, core::Member member, const core::Timing& timing) {
  const Process& process = *outline.process;
  StateHasher hasher{process.now, process.now + timing.heartbeat_interval};
  hasher.word(member);
  if (outline.up) hash(hasher, *process.node);
  hasher.word(outline.timers), hasher.word(outline.immediate_timers), hasher.word(outline.slow_timers);
  for (const Output& held : process.held) hash_output(hasher, held);
  const bool disk_counts = !outline.up || process.disk_hangs;
  if (disk_counts) hash_disk(hasher, *process.disk);
  if (process.is_newcomer) hasher.word(1);
  if (process.disk->recovering) hasher.word(process.incarnation);  // the nonce of its questions is drawn from that
  outline.fingerprint = hasher.digest();

  if (!disk_counts) hash_disk(hasher, *process.disk);
  hasher.word(process.disk_hangs ? 1 : 0);
  if (!process.held.empty()) hash_held_writes(hasher, process);
  TimerSet running = 0;  // those that have nothing to do now may have later
  for (const core::Timer timer : kFired)
    if (outline.up && process.node->due(timer) != core::Instant::never()) running |= set_of(timer);
  hasher.word(running & process.immediate_timers), hasher.word(running & process.slow_timers);
  if (outline.up) hasher.word(heartbeats_that_count(process, timing));
  if (outline.up && process.voters_may_change) hasher.word(process.node->parts().participation.log_end());
  outline.key = hasher.key();
}

}  // namespace sim
