#include "sim/run/world/old_copies.hpp"

#include <algorithm>
#include <utility>

#include "core/replicate/replicated_log.hpp"

namespace sim {

void OldCopies::take(Member member) {
  const SimulatedHost& host = hosts_[member];
  Machine& machine = machines_[member];
  if (host.incarnation == 0 || machine.comes_back) return;
  machine.comes_back =
      host.status.state == ProcessState::down ? machine.before_start : Copy{host.disk.synced(), host.incarnation};
}

// A real member also asks two peers a second how far their disks are.
[[gnu::noinline]] void OldCopies::on_message(core::Instant now, Member to, const core::Message& message) {
  const SimulatedHost& sender = hosts_[message.from];
  Seen& seen = machines_[to].seen[message.from];
  if (seen.start != sender.incarnation) seen = {.start = sender.incarnation, .asked = now};
  seen.position = std::max(seen.position, core::position_shown_by(message));
  if (now - seen.asked < core::Duration::ms(500) * std::ssize(hosts_)) return;
  seen.asked = now;
  seen.position = std::max(seen.position, core::position_of(sender.disk.synced()));
}

void OldCopies::on_start(Member member) {
  Disk& disk = hosts_[member].disk;
  Machine& machine = machines_[member];
  machine.unnoticed.reset();
  if (auto copy = std::exchange(machine.comes_back, std::nullopt)) {
    machine.witnesses.clear();
    for (Member peer = 0; peer < hosts_.size() && group_.quorum != core::Quorum::none; ++peer)
      if (peer != member && has_seen_later(peer, member, *copy)) machine.witnesses.push_back(peer);
    if (is_noticed_at_start(member, *copy))
      disk.damage();
    else
      disk.replace(machine.unnoticed.emplace(std::move(*copy)).state);
    machine.seen.clear();
  }
  if (disk.damaged()) machine.seen.clear();
  for (auto& [peer, seen] : machine.seen) seen.position = {};
  machine.before_start = {disk.synced(), hosts_[member].incarnation - 1};
}

bool OldCopies::has_seen_later(Member peer, Member member, const Copy& copy) const {
  const SimulatedHost& host = hosts_[peer];
  const Machine& machine = machines_[peer];
  const bool down = host.status.state == ProcessState::down;
  if (down && (machine.comes_back || host.disk.damaged())) return false;
  if (const auto seen = machine.seen.find(member); seen != machine.seen.end())
    if (seen->second.start > copy.start || (!down && seen->second.position > core::position_of(copy.state)))
      return true;
  const core::PersistentState& state = host.disk.synced();
  const std::uint64_t origin = core::EventId::of(member, 0, core::crash_count(copy.state.crashes, member)).origin;
  const core::ClientTable decided = state.snapshot == nullptr ? core::ClientTable{} : state.snapshot->state.clients;
  return core::last_event_of(origin, state.log, decided, state.applied()) > copy.state.last_number;
}

bool OldCopies::meets(Member peer, Member member) const {
  return hosts_[peer].accepts_input() && network_.open(peer, member) && network_.open(member, peer);
}

bool OldCopies::is_noticed_now(Member member) const {
  const std::optional<Copy>& copy = machines_[member].unnoticed;
  if (!copy || !hosts_[member].accepts_input()) return false;
  if (hosts_[member].disk.synced().delivered.epoch > copy->state.promised) return false;  // it has gone on
  return std::ranges::any_of(machines_[member].witnesses,
                             [&](Member peer) { return meets(peer, member) && has_seen_later(peer, member, *copy); });
}

bool OldCopies::is_noticed_at_start(Member member, const Copy& copy) const {
  if (group_.quorum == core::Quorum::none) return false;
  const std::vector<Member>& witnesses = machines_[member].witnesses;
  if (std::ranges::any_of(witnesses, [&](Member peer) { return meets(peer, member); })) return true;
  const core::ReplicatedLog log(group_, copy.state.log, copy.state.snapshot, {});
  return !log.is_quorum(group_, member, [&](Member peer) { return std::ranges::count(witnesses, peer) == 0; });
}

}  // namespace sim
