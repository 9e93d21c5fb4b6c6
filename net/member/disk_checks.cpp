#include "net/member/disk_checks.hpp"

#include "core/base/bad_input.hpp"

namespace tools {

void DiskChecks::on(const core::Record& record) {
  if (config_.quorum == core::Quorum::none) return;
  if (record.kind == core::Kind::role) synced_.promised = record.epoch;
  if (record.kind == core::Kind::deliver) synced_.entries = record.seq;
}

void DiskChecks::add_seen(net::PeerCheck& check) const {
  const core::Member peer = check.to;
  const core::ReplicatedLog& log = node_.parts().log;
  check.disk = seen_.of(peer);
  if (const std::uint64_t memory = core::crash_count(log.crashes(), peer); memory > check.disk.memory)
    check.disk = {.memory = memory};
  check.last_event = core::last_event_of(core::EventId::of(peer, 0, check.disk.memory).origin, log.entries(),
                                         log.clients(), log.delivered());
}

// A node that has delivered an entry of its leader's epoch has all that the group has kept. What the sender has seen of
// earlier epochs is lost then, and to drop the state would lose the events since, too.
net::PeerCheck DiskChecks::what_counts_of(net::PeerCheck check) const {
  const core::NodeParts& node = node_.parts();
  const core::ReplicatedLog& log = node.log;
  const core::Epoch epoch = node.epochs.followed().epoch;
  if (epoch == 0 || log.entries().point_at(log.delivered()).epoch != epoch) return check;
  check.last_event = core::last_event_of(log.origin(check.to), log.entries(), log.clients(), log.delivered());
  if (check.disk.position.promised < epoch) check.disk = {.memory = check.disk.memory};
  return check;
}

void DiskChecks::check_own_disk(const net::PeerCheck& check) {
  if (config_.quorum == core::Quorum::none) return;  // it could not recover
  net::GroupFile& file = data_.file;
  const core::NodeParts& node = node_.parts();
  // Without a leader, no event of this process has left it. Such events must not stand in for lost ones.
  const bool may_have_sent = node.has_followed() || node.participation.recovering();
  const std::uint64_t last_event = may_have_sent ? node.events.outbox().next_number() - 1 : recovered_.last_event;
  const net::OwnDisk own{recovered_.memory,
                         file.starts,
                         recovered_.position,
                         {node.epochs.promised(), node.log.entries().size()},
                         last_event};
  const std::string beyond(net::seen_beyond(own, what_counts_of(check)));
  if (beyond.empty()) return;
  const std::string what = data_.path().string() + ": has gone back in time: " + config_.members[check.from].name +
                           " has seen " + beyond + " of this node";
  if (check.group_id != file.group_id())
    throw BadInput("bellwether: " + what + ". It may be of another founding, too; move it away, and start again");
  if (check.disk.memory > own.memory)  // that process may still run
    throw net::StoreReplaced(what + ", with another folder or store; go on with that one, or empty this folder");
  file.bootstrap.lost_state = true;
  file.boots = std::max(file.boots, check.disk.start);
  data_.save();
  throw RolledBack(what);
}

}  // namespace tools
