// The work of a leader: it gives events their places in the log, sends the log to all others, and finds out what a
// quorum holds. Exists while the node leads. Only the leader's epoch and the log decide here, nothing about elections.
#pragma once

#include <map>
#include <span>
#include <vector>

#include "core/order/causal_buffer.hpp"
#include "core/order/replication.hpp"
#include "core/replicate/log_sync.hpp"
#include "core/replicate/replicated_log.hpp"
#include "core/step/context.hpp"
#include "core/step/peer_table.hpp"

namespace core {

class Sequencer {
 public:
  Sequencer(const Context& c, Epoch epoch, const ReplicatedLog& log);

  [[nodiscard]] Epoch epoch() const { return epoch_; }
  // Events that wait for their causes or for earlier events of their origin.
  [[nodiscard]] std::size_t held_back() const { return buffer_.held(); }

  // An entry of the group's own.
  EventRef make_entry(std::string_view type, std::string payload);
  // A snapshot has replaced the oldest entries.
  void on_compacted(const Log& log) { buffer_.on_compacted(log.base().seq); }
  // Takes events in; returns all that may be appended now, in order: events that have their causes, and rejections.
  std::vector<EventRef> offer(const Context& c, std::span<const EventRef> events);
  // The rejections of events whose causes have stayed away too long.
  std::vector<EventRef> on_hold_timer(const Context& c, const PeerTable& peers);
  // Links keep order: so numbers that are missing before one that has come are lost. Asks their origin for all of them.
  // REQUIRES: all events of `came` are of one origin.
  void ask_for_gaps(const Context& c, std::span<const EventRef> came, const PeerTable& peers);

  // Appends one event or more to the log.
  void append(const Context& c, ReplicatedLog& log, std::span<const EventRef> events);
  // Sends each peer the entries that it was not sent yet, as far as its window allows.
  void replicate(const Context& c, const ReplicatedLog& log);
  // Sends the last entry once more to peers that are silent.
  void on_replicate_timer(const Context& c, const ReplicatedLog& log, const PeerTable& peers);
  // The peer has asked for more. It had then received what was sent up to `received_until`.
  void repeat_last(const Context& c, Member to, const ReplicatedLog& log, Instant received_until);
  // This log, to answer from: entries up to `end`.
  [[nodiscard]] LogSource source(const Context& c, const ReplicatedLog& log, Seq end) const {
    return {log, epoch_, c.self, end, order_waits_for(c.self)};
  }
  // Something was sent to the peer that it has not acknowledged.
  [[nodiscard]] bool unacknowledged(Member peer) const { return replication_.under_way(peer); }
  // True: the log of the peer, or what this node's own disk holds of it, equals this one further than was known.
  bool on_ack(const Context& c, const Ack& m, const Log& log);
  // The peer has lost its memory, and with it its log.
  void on_recover(Member peer, const Log& log) { replication_.lost(peer, log.size() + 1); }

  // The last entry that can be committed now; 0: nothing new. An entry of this leader's own epoch commits when a quorum
  // holds it, and everything before it commits with it. Entries of older epochs do not commit by their number of copies
  // alone (Ongaro, Ousterhout: "In search of an understandable consensus algorithm", 2014, section 5.4.2).
  Seq committable(const Context& c, const ReplicatedLog& log);
  // Tells the peer, or all that hold the entry, what is committed.
  void send_commit(const Context& c, Member to, const ReplicatedLog& log) const;
  void send_commit_to_holders(const Context& c, const ReplicatedLog& log) const;
  [[nodiscard]] Seq matched(Member peer) const { return replication_.of(peer).matched; }
  // The peer has all that is committed, or lacks only what is on its way. Under load, a distant one never has all.
  [[nodiscard]] bool keeps_up(const Context& c, Member peer, Seq commit) const;

  // A part of a large entry has arrived somewhere: that is progress, too.
  void on_transfer(const Context& c) { moved_ = c.now; }
  // True: there are entries that no quorum has taken for twice `bound`. Another leader may do better.
  [[nodiscard]] bool on_progress_timer(const Context& c, const ReplicatedLog& log, Duration bound) const;
  // One change of the voters at a time, and only after an entry of this epoch and the change before it are committed:
  // so two quorums always meet (Ongaro: "Bug in single-server membership changes", raft-dev 2015).
  [[nodiscard]] bool may_change_voters(const ReplicatedLog& log) const;
  // The member is to lose its vote. Asks all for a sign of life, unless that was done lately. Returns who has given
  // one.
  const MemberSet& call_roll(const Context& c, Member leaver, Duration valid_for);
  void on_heard(Member peer) {
    for (auto& [leaver, call] : roll_calls_) call.heard.insert(peer);
  }

  // What ORDER waits for, from this leader. Nothing, once the first entry of its epoch is on its own disk: it will then
  // never lead this epoch again, so no crash can make it give a place in the epoch to another event; and to commit, it
  // counts itself only with what it has synced. (Ongaro: "Consensus: bridging theory and practice", 2014, section
  // 10.2.1.) Its own events come into the order only when they are synced, so their numbers are not given again either.
  [[nodiscard]] After order_waits_for(Member self) const { return matched(self) == 0 ? After::writes : After::nothing; }

  static void fields(auto& m, auto&& visit) {
    visit("epoch", m.epoch_), visit("buffer", m.buffer_);
    visit("replication", m.replication_), visit("resubmits", m.resubmits_), visit("own_entries", m.own_entries_);
    visit("held", m.held_), visit("moved", m.moved_), visit("roll_calls", m.roll_calls_);
  }

 private:
  // Lost events that an origin was asked for.
  struct Resubmission {
    std::vector<CausalBuffer::Range> asked;  // in the order of the questions
    std::uint64_t until = 0;                 // every gap up to this number was asked for
    Backoff repeat;                          // if no answer comes
    static void fields(auto& m, auto&& visit) {
      visit("asked", m.asked), visit("until", m.until), visit("repeat", m.repeat);
    }
  };

  struct RollCall {
    Instant since;
    MemberSet heard;
    static void fields(auto& m, auto&& visit) { visit("since", m.since), visit("heard", m.heard); }
  };

  EventRef keep_entry(Event entry);
  std::vector<EventRef> entries_of(const Context& c, const std::vector<CausalBuffer::Verdict>& verdicts);

  Epoch epoch_;
  CausalBuffer buffer_;
  Replication replication_;
  std::map<std::uint64_t, Resubmission> resubmits_;  // by origin
  std::map<Member, RollCall> roll_calls_;            // by the member that is to lose its vote
  std::uint64_t own_entries_ = 0;                    // made by the group itself in this epoch
  Seq held_ = 0;                                     // the last entry that a quorum was known to hold
  Instant moved_;                                    // when that last grew, or an entry came when all were committed
};

}  // namespace core
