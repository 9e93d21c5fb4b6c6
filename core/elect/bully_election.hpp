// The right to lead, and the Bully round: ELECTION to the higher voters, ANSWER from those that will run
// (Garcia-Molina: "Elections in a distributed computing system", IEEE ToC 1982). A round only decides who claims to
// lead; that the claim is safe is the matter of EpochClaim.
#pragma once

#include "core/base/rng.hpp"
#include "core/elect/epoch_state.hpp"
#include "core/elect/participation.hpp"
#include "core/replicate/replicated_log.hpp"
#include "core/step/context.hpp"
#include "core/step/peer_table.hpp"

namespace core {

// The group as this node sees it when it is about leading.
struct Electorate {
  const Config& config;
  Member self;
  const ReplicatedLog& log;
  const PeerTable& peers;
  const Participation& participation;
  bool reserved = false;          // this node is: see core/placement/reserve.hpp
  bool waits_for_leader = false;  // messages from it or to it wait in a queue

  [[nodiscard]] const MemberSet& voters() const { return log.voters().now(); }
  [[nodiscard]] bool sees_quorum() const { return peers.sees_quorum(log.voters(), log.quorum(config)); }
  [[nodiscard]] bool is_reserved(Member member) const {
    return member == self ? reserved : peers.view(member).reserved;
  }
  // The leader says so itself, or with this node a quorum of its followers does.
  [[nodiscard]] bool has_slow_links(Member leader) const;
  // A lower node may claim while it still leads.
  [[nodiscard]] bool may_be_relieved(Member leader) const { return is_reserved(leader) || has_slow_links(leader); }
  // This node may lead. A node that is reserved or about to stop leaves it to others, if there are any.
  [[nodiscard]] bool may_lead() const;
  // A voter above this node that could lead.
  [[nodiscard]] bool is_outranked_by(Member peer) const;
  // A voter above this node that could lead and does not leave it to others. Among reserved nodes, rank decides.
  [[nodiscard]] bool is_bullied_by(Member peer) const;
  // A quorum, this node included, trusts no leader.
  [[nodiscard]] bool quorum_has_no_leader() const;
};

class BullyElection {
 public:
  // `backoff`: as it was before this start; zero: this is the first one.
  BullyElection(const Config& config, Duration backoff);

  // The takeover back-off doubles with each start.
  void start(const Context& c);

  // A round shall begin at `at`, or as soon as the last one allows, if no leader is trusted by then.
  void schedule(const Context& c, Instant at) const;
  // This node has seen its leader fail, or was asked to run: a round is due as soon as it may begin.
  void on_leader_lost() { lost_leader_ = true; }
  // It need not wait for the others to agree, unless it has been wrong about this leader before.
  void on_leader_gone(Member leader) { leader_gone_ = std::exchange(last_gone_, leader) != leader; }
  void on_leader_lost_by_peer(const Context& c) const {
    if (lost_leader_ && !leader_gone_) schedule(c, c.now);
  }
  void on_claim_over() { lost_leader_ = leader_gone_ = false; }
  void on_leader_found(Member leader);
  // Heartbeats serve as a pre-vote (Ongaro, 2014, section 9.6): a node that alone misses the leader raises no epoch.
  [[nodiscard]] bool is_leaderless(const Electorate& group) const {
    return leader_gone_ || group.quorum_has_no_leader();
  }
  [[nodiscard]] bool may_begin(const Electorate& group) const { return group.sees_quorum() && is_leaderless(group); }

  // The next round begins half to one heartbeat interval from now, at random, so that rivals drift apart.
  void delay_next_round(const Context& c, Rng& rng);
  // Until then a higher claimant of the same epoch has its chance. kNobody: this node yields to none any more.
  void yield_to(Member claimant, Instant until) { rival_ = claimant, rival_until_ = until; }
  // True: that claimant is gone or leaves the lead to others now, so this node does not wait for it any longer.
  bool stop_yielding_in_vain(const Electorate& group);
  // Chooses the peers to ask. False: no peer bullies this node, so it may claim.
  bool begin_round(const Context& c, Rng& rng, const Electorate& group);
  void ask(const Context& c) const;  // ELECTION
  void on_answer(const Context& c, Member from);
  // This peer is not waited for until there is a leader again.
  void pass_over(Member peer) { failed_answerers_.insert(peer), asked_.erase(peer); }
  // Somebody could still answer, or keep the promise of an answer.
  [[nodiscard]] bool is_worth_waiting(const Electorate& group) const;
  // True: no peer has answered, so this node may claim. Peers that have answered and did not lead are not waited for
  // again.
  bool finish_round(const Config& config);
  void stop_round(const Context& c);

  // Takeover: a live lower node leads, and this node is higher and fit to lead.
  void on_quorum(const Context& c, bool seen);
  // `fit_since`: when this node was last reserved for being slow.
  [[nodiscard]] bool takes_over(const Context& c, const Electorate& group, const FollowedLeader& leader, bool caught_up,
                                Instant fit_since = {}) const;
  // With each heartbeat of a follower.
  void on_following(const Context& c, const Electorate& group, Member leader);
  // Besides this leader, no higher node would lead, or those that would have had their time. `patient`: reserved ones
  // count too.
  [[nodiscard]] bool has_its_turn(const Context& c, const Electorate& group, Member leader, bool patient = false) const;
  // How long this node must have seen a quorum before it takes over.
  [[nodiscard]] Duration takeover_backoff() const { return backoff_.wait; }
  void write_backoff(const Context& c) const { c.out.persist(TakeoverBackoffSet{backoff_.wait}); }
  void on_takeover(const Context& c);
  // With each heartbeat of a leader, the `count`-th in its epoch.
  void on_leading(const Context& c, std::uint64_t count);
  // It does not lead any more: the time in which it must prove itself begins anew.
  void on_lead_lost(const Context& c);
  // It was silent for so long that the others have given it up.
  void on_long_silence(const Context& c);
  // It has failed more than once lately, and has not seen a quorum for its back-off since. One failure does not cost a
  // node its place.
  [[nodiscard]] bool must_prove_itself(const Context& c) const;
  // Its entries made no progress when it led, or its claim failed: until it takes over again, it has time to catch up.
  // `fetching`: even an eager node now waits until it has the log, since each claim breaks off what it is being sent.
  void on_no_progress(const Context& c, bool fetching = false) {
    backoff_.not_before = c.now + c.config.timing.election_timeout;
    if (fetching && c.config.takeover == Takeover::eager) backoff_.fetch_failed = true;
  }

  static void fields(auto& m, auto&& visit) {
    visit("asked", m.asked_), visit("answered", m.answered_), visit("failed_answerers", m.failed_answerers_);
    visit("next_round", m.next_round_), visit("lost_leader", m.lost_leader_), visit("backoff", m.backoff_);
    visit("rival", m.rival_), visit("rival_until", m.rival_until_);
    visit("leader_gone", m.leader_gone_), visit("last_gone", m.last_gone_), visit("in_line_since", m.in_line_since_);
  }

 private:
  // A node that fails and returns again and again shall not depose a leader each time.
  struct TakeoverBackoff {
    Duration wait;                            // how long it must have seen a quorum; durable
    Instant quorum_since = Instant::never();  // never: it sees none now
    Instant not_before;                       // after its last try came to nothing
    bool fetch_failed = false;                // of an eager node, since it last led
    [[nodiscard]] bool is_over(Instant now) const { return now >= quorum_since + wait; }
    static void fields(auto& m, auto&& visit) {
      visit("wait", m.wait), visit("quorum_since", m.quorum_since), visit("not_before", m.not_before);
      visit("fetch_failed", m.fetch_failed);
    }
  };
  void set_backoff(const Context& c, Duration wait);

  MemberSet asked_;             // in this round; empty: there is none
  MemberSet answered_;          // of these
  MemberSet failed_answerers_;  // answered an earlier round and then led nobody, or cannot answer
  Instant next_round_;          // not before this
  Member rival_ = kNobody;      // this node yields to it, and begins no round before `rival_until_`
  Instant rival_until_;
  bool lost_leader_ = false;
  bool leader_gone_ = false;
  Member last_gone_ = kNobody;                // until another one leads
  Instant in_line_since_ = Instant::never();  // it has had a reason to replace the leader
  Member leader_ = kNobody;                   // which stays the same if it only renews its term
  TakeoverBackoff backoff_;
};

}  // namespace core
