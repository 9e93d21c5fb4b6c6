// A claim to lead one epoch: what makes a victory in the Bully round safe. Exists while the node is claiming.
//
// CLAIM asks all for their promise to obey no older leader. The claimant leads once a quorum, itself included, has
// promised and none of the logs in that quorum is better than its own. If a quorum has promised, but none like that, it
// fetches the best of their logs first. Every committed entry is on a quorum, and two quorums meet: so the best
// promised log has it. (Raft instead refuses a leader whose log is behind, and so cannot prefer the highest id.)
#pragma once

#include <algorithm>
#include <map>
#include <optional>

#include "core/replicate/log_sync.hpp"
#include "core/replicate/replicated_log.hpp"
#include "core/step/context.hpp"
#include "core/step/peer_table.hpp"

namespace core {

class EpochClaim {
 public:
  // What to do next. `lost`: no quorum will promise, or this node has no vote by the log that it fetched.
  enum class Result : std::uint8_t { open, won, lost };

  // How long it waits for an answer, and how long those that have promised wait for it. Doubles with each epoch that
  // was claimed in vain since `last_led`, the last one that had a leader.
  [[nodiscard]] static Duration window_of(const Context& c, Epoch epoch, Epoch last_led);

  // CLAIM to all. REQUIRES: this node has promised the epoch to itself.
  EpochClaim(const Context& c, Epoch epoch, Epoch last_led, const ReplicatedLog& log);

  // Voters whose promises are awaited although a quorum has promised, and until when: see core/elect/start_doubt.hpp.
  using Witnesses = std::map<Member, Instant>;
  // The first ones count. With them, the claimant takes the best of all promised logs.
  void await(std::optional<Witnesses> witnesses) {
    if (!witnesses_) witnesses_ = std::move(witnesses);
  }
  void stop_awaiting_suspects(const PeerTable& peers) {
    if (witnesses_) std::erase_if(*witnesses_, [&](const auto& one) { return peers.links().suspects(one.first); });
  }

  Result on_promise(const Context& c, Member from, const Promise& m, const ReplicatedLog& log);
  Result on_refuse(const Context& c, Member from, const Refuse& m, const ReplicatedLog& log, const PeerTable& peers);
  // The peer trusts no leader any more. If it has refused only for that reason, it is asked again, once.
  void on_leader_lost_by(const Context& c, Member peer);
  // The peer asks who will run: it does not know of the claim.
  void on_asked_by(const Context& c, Member peer) const;
  // CLAIM, FETCH or STATE_WANTED again.
  Result on_timer(const Context& c, const ReplicatedLog& log, LogSync& sync);

  // The peer whose log is fetched is gone. Or some have refused, and those that could have made up for them are gone.
  [[nodiscard]] bool is_hopeless(const Context& c, const ReplicatedLog& log, const PeerTable& peers) const {
    if (source_ != kNobody) return peers.links().suspects(source_);
    return !refused_.empty() && !may_get_quorum(c, log, peers);
  }

  // The log is fetched from this peer; kNobody: promises are still being gathered.
  [[nodiscard]] Member source() const { return source_; }
  // The source sent a message at this time, by its clock, and it has come.
  void on_heard(Member from, Instant sent) {
    if (from == source_) heard_ = std::max(heard_, sent);
  }
  // ENTRIES from the source: true if they connect to the log and can be written there. Else asks from another place.
  bool connects(const Context& c, const Entries& m, const ReplicatedLog& log);
  // Entries up to `last` are in the log now.
  Result on_entries(const Context& c, Point last, const ReplicatedLog& log);
  // A piece of a snapshot has come, and the next was asked for.
  void on_piece(const Context& c);
  // Counts the promises; fetches the best log if there are enough; counts again when that log is here.
  Result advance(const Context& c, const ReplicatedLog& log);

  static void fields(auto& m, auto&& visit) {
    visit("epoch", m.epoch_), visit("window", m.window_), visit("promises", m.promises_), visit("refused", m.refused_);
    visit("trusting", m.trusting_), visit("source", m.source_), visit("best", m.best_), visit("asked", m.asked_);
    visit("heard", m.heard_), visit("repeat", m.repeat_), visit("witnesses", m.witnesses_);
  }

 private:
  struct Promised {
    Point last;                 // where the log of the promiser ends
    std::uint64_t crashes = 0;  // its incarnation by its crash vector: void if it has lost its memory since
    static void fields(auto& m, auto&& visit) { visit("last", m.last), visit("crashes", m.crashes); }
  };

  [[nodiscard]] bool counts(Member peer, const Promised& promise, const ReplicatedLog& log) const;
  [[nodiscard]] std::size_t level_promises(const ReplicatedLog& log) const;
  [[nodiscard]] bool may_get_quorum(const Context& c, const ReplicatedLog& log, const PeerTable& peers) const;
  [[nodiscard]] Instant awaits_witness_until() const;
  void fetch(const Context& c, Point have);
  void restart_timer(const Context& c) const { c.timers.set(Timer::claim, c.now + window_); }
  // A question is repeated at least once before the claim has failed, or one lost message would end it.
  void set_repeat(const Context& c) {
    repeat_.due = std::min(repeat_.due, c.now + window_ / 2);
    c.timers.set(Timer::claim_repeat, repeat_.due);
  }

  Epoch epoch_;
  Duration window_;  // without an answer for so long, the claim has failed
  std::map<Member, Promised> promises_;
  MemberSet refused_;   // the last answer
  MemberSet trusting_;  // have refused once, only because they trusted a leader: they may still promise
  Member source_ = kNobody;
  Instant heard_;   // the newest message of the source that has come: what was sent before it is not on its way
  Point best_;      // the end of the log of the source
  Point asked_;     // where the last FETCH went on from
  Backoff repeat_;  // of CLAIM and FETCH; after long round trips it stays long
  std::optional<Witnesses> witnesses_;
};

}  // namespace core
