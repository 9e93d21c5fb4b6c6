// The Bully round: ELECTION to the higher voters, ANSWER from those that will run
// (Garcia-Molina: "Elections in a distributed computing system", IEEE ToC 1982). A round only decides who claims to
// lead; that the claim is safe is the matter of EpochClaim.
#pragma once

#include <utility>

#include "core/base/rng.hpp"
#include "core/elect/electorate.hpp"

namespace core {

class BullyElection {
 public:
  explicit BullyElection(const Config& config);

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

  static void fields(auto& m, auto&& visit) {
    visit("asked", m.asked_), visit("answered", m.answered_), visit("failed_answerers", m.failed_answerers_);
    visit("next_round", m.next_round_), visit("lost_leader", m.lost_leader_);
    visit("rival", m.rival_), visit("rival_until", m.rival_until_);
    visit("leader_gone", m.leader_gone_), visit("last_gone", m.last_gone_);
  }

 private:
  MemberSet asked_;             // in this round; empty: there is none
  MemberSet answered_;          // of these
  MemberSet failed_answerers_;  // answered an earlier round and then led nobody, or cannot answer
  Instant next_round_;          // not before this
  Member rival_ = kNobody;      // this node yields to it, and begins no round before `rival_until_`
  Instant rival_until_;
  bool lost_leader_ = false;
  bool leader_gone_ = false;
  Member last_gone_ = kNobody;  // until another one leads
};

}  // namespace core
