// The entries of this node and everything that follows from them: the voters, the decided events, the crash vector, the
// snapshot. Knows no leader: whether a sender may append or replace entries is checked before.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "core/group/voters.hpp"
#include "core/order/client_table.hpp"
#include "core/order/log.hpp"
#include "core/order/snapshot.hpp"
#include "core/replicate/snapshot_sender.hpp"
#include "core/step/context.hpp"

namespace core {

class ReplicatedLog {
 public:
  static constexpr std::size_t kSnapshotBytes = 16 << 20;

  // Goes on from what is on the disk.
  ReplicatedLog(const Config& config, Log entries, SnapshotRef snapshot, CrashVector crashes, Point delivered = {});

  [[nodiscard]] const Log& entries() const { return entries_; }
  [[nodiscard]] const Voters& voters() const { return voters_; }
  [[nodiscard]] const SnapshotRef& snapshot() const { return snapshot_; }  // null: none yet
  [[nodiscard]] const CrashVector& crashes() const { return crashes_; }
  [[nodiscard]] Seq commit() const { return commit_; }        // entries up to this one are known to be committed
  [[nodiscard]] Seq delivered() const { return delivered_; }  // and up to this one they have been applied
  // Up to here, this process or an earlier one has delivered the entries. They are never replaced.
  [[nodiscard]] Seq ever_delivered() const { return std::max(delivered_, delivered_before_); }
  // Which events are decided: by the entries that are delivered, and by all entries.
  [[nodiscard]] const ClientTable& clients() const { return clients_; }
  [[nodiscard]] ClientTable clients_at_end() const;
  // A leader's log with an entry at this place, or this snapshot, lacks something that was ever delivered here.
  [[nodiscard]] bool is_contradicted_by(Point point) const;
  [[nodiscard]] bool is_contradicted_by(const Snapshot& snapshot) const;

  // The last change of the voters is this entry, or an earlier one.
  [[nodiscard]] Seq voters_changed_by() const { return std::max(voters_.since(), compacted_change_); }
  // How many voters make a quorum.
  [[nodiscard]] std::size_t quorum(const Config& config) const { return config.quorum_of(voters_.count()); }
  // Whether this node and the other voters for which `holds(peer)` is true are a quorum.
  [[nodiscard]] bool is_quorum(const Config& config, Member self, auto&& holds) const {
    std::size_t count = 1;
    for (Member peer = 0; peer < config.size(); ++peer)
      if (peer != self && voters_.now().has(peer) && holds(peer)) ++count;
    return count >= quorum(config);
  }
  // The origin of this node's own events. It changes when the node loses its memory.
  [[nodiscard]] std::uint64_t origin(Member self) const {
    return EventId::of(self, 0, crash_count(crashes_, self)).origin;
  }

  // Entries from a leader that connect to this log: appends those that are new, and cuts the log at the first entry
  // that conflicts. `conflict`: that entry is committed here, so a safety rule is broken, and nothing has changed.
  enum class Outcome : std::uint8_t { nothing_new, written, conflict };
  Outcome accept(const Context& c, std::span<const Entry> entries);
  // Cuts the log before the first of these entries and appends them: the only way into the log.
  void write(const Context& c, std::vector<Entry> entries);

  // Entries up to `seq` are committed, as the leader of `epoch` decides.
  void commit_to(const Context& c, Epoch epoch, Seq seq);
  // The next committed entry, applied to the client table; null: all that are committed are delivered. The reference is
  // valid until the log changes.
  const Entry* deliver_next(const Context& c);

  // Members that have lost their memory, as another member knows them.
  void learn_crashes(const Context& c, const CrashVector& crashes);

  // The state has lost so many bytes, which the snapshot still holds.
  void on_freed(std::size_t bytes) { reclaimable_ += bytes; }
  [[nodiscard]] bool snapshot_due(const Config& config) const;
  // `applications`: their state after the last delivered entry.
  void take_snapshot(const Context& c, Rope applications);
  // A snapshot from another node replaces what was delivered here, and the log as far as it does not go on from there.
  void install(const Context& c, Snapshot snapshot);

  // For peers that lack entries which were dropped here: see SnapshotSender.
  void offer_snapshot(const Context& c, Member to, Epoch epoch) const { sender_.offer(c, to, epoch, snapshot_); }
  void send_piece(const Context& c, Member to, const StateWanted& m) { sender_.on_request(c, to, m, snapshot_); }
  void on_peer_commit(Instant now, Member peer, Seq commit) {
    if (!sender_.empty()) sender_.on_commit(now, peer, commit, snapshot_);
  }

  static void fields(auto& m, auto&& visit) {
    visit("entries", m.entries_), visit("voters", m.voters_), visit("clients", m.clients_);
    visit("crashes", m.crashes_), visit("commit", m.commit_), visit("delivered", m.delivered_);
    visit("delivered_before", m.delivered_before_), visit("sender", m.sender_);
  }

 private:
  // Adds the changes of voters in the entries from `first` on.
  void read_voter_changes(const Config& config, Seq first);
  [[nodiscard]] bool has_much_to_reclaim() const;
  [[nodiscard]] bool is_worth_a_snapshot() const;

  Log entries_;           // durable
  SnapshotRef snapshot_;  // durable; a function of the entries that it replaces
  Voters voters_;         // by the snapshot and all entries, committed or not
  ClientTable clients_;   // by the entries up to delivered_
  CrashVector crashes_;   // durable
  Seq commit_ = 0;
  Seq delivered_ = 0;
  Seq delivered_before_ = 0;       // by earlier processes
  Seq compacted_change_ = 0;       // the snapshot has no later change of the voters
  std::uint64_t reclaimable_ = 0;  // bytes delivered or freed since the snapshot
  SnapshotSender sender_;
};

}  // namespace core
