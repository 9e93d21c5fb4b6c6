// All peers as this node sees them: which links work in which direction, and what each peer last reported. Knows no
// epochs.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/detect/failure_detector.hpp"
#include "core/group/voters.hpp"
#include "core/step/context.hpp"

namespace core {

// The contents of a peer's last heartbeat.
struct PeerView {
  Member leader = kNobody;  // that the peer trusts
  bool sees_quorum = false;
  bool not_a_candidate = false;
  bool asks_to_leave = false;  // it has sent LEAVE since it began to abstain, so it does not recover
  bool reserved = false;
  bool has_followed = false;  // a leader, since its start
  std::uint64_t rate = 0;
  Point last{};        // the end of its log
  Epoch takeover = 0;  // it has gone straight from trusting a leader to this epoch, the one after that leader's
  // When the peer sent its newest heartbeat and its newest message of any type, by its own clock. Both are zero
  // again once the peer is suspected: its clock may begin anew when it restarts.
  Instant heartbeat_sent{}, message_sent{};

  // Entries in the log tell a restart from a first start.
  [[nodiscard]] bool has_restarted() const { return !has_followed && last.seq > 0; }
  static void fields(auto& m, auto&& visit) {
    visit("leader", m.leader), visit("sees_quorum", m.sees_quorum), visit("not_a_candidate", m.not_a_candidate);
    visit("asks_to_leave", m.asks_to_leave), visit("reserved", m.reserved), visit("rate", m.rate);
    visit("takeover", m.takeover), visit("has_followed", m.has_followed), visit("last", m.last);
    visit("heartbeat_sent", m.heartbeat_sent), visit("message_sent", m.message_sent);
  }
};

class PeerTable {
 public:
  PeerTable(const Config& config, Member self);

  void start(const Context& c);
  // False: the message does not count. Its sender has other settings, or a later message of it came first.
  bool on_message(const Context& c, const Message& message);
  void on_heartbeat(const Context& c, Member from, const Heartbeat& m);
  // The peer has lost its memory: it hears no peer, knows no leader and cannot lead.
  void on_recover(Member from);
  void on_leave(Member peer) { views_[peer].asks_to_leave = views_[peer].not_a_candidate; }
  // The peer leads now. What it said of itself before, as a follower, is out of date.
  void on_lead(Member peer) { views_[peer].reserved = false, views_[peer].rate = 0; }
  // The sender has other settings than this node: logs the difference, once.
  void on_settings(const Context& c, Member from, const SettingsTold& m);
  void on_link_down(const Context& c, Member peer);
  // Suspects all peers whose deadline has come.
  void on_timer(const Context& c);
  // This node was asleep itself: it suspects nobody before `until`.
  void suppress_until(Instant until) { links_.suppress_until(until); }

  void prefetch(Member peer) const { links_.prefetch(peer), prefetch_all_of(views_[peer]); }
  [[nodiscard]] const FailureDetector& links() const { return links_; }
  [[nodiscard]] const PeerView& view(Member peer) const { return views_[peer]; }
  [[nodiscard]] bool any_has_restarted() const { return restarted_ > 0; }  // by its view
  // What differs in the settings of the peer; empty: nothing, as far as is known.
  [[nodiscard]] std::string other_settings(Member peer) const;
  // Voters that hear this node and are heard by it make a quorum. Without that it neither claims nor goes on leading.
  [[nodiscard]] bool sees_quorum(const Voters& voters, std::size_t quorum) const {
    if (views_.size() < quorum + links_.broken_links()) return false;  // so the sets are seldom needed
    return voters.count() >= quorum + links_.broken_links() || links_.two_way_count(voters.now()) >= quorum;
  }
  // One of these voters, other than this node, could win an election. `willing`: reserved ones do not count.
  [[nodiscard]] bool another_can_lead(const MemberSet& voters, bool willing) const;
  // How unlikely the peer's silence is by now, for display.
  [[nodiscard]] double phi_of(const Config& config, Member peer, Instant now) const {
    return phi_after(config, peer, now - links_.last_heard(peer));
  }

  static void fields(auto& m, auto&& visit) {
    visit("links", m.links_), visit("views", m.views_), visit("restarted", m.restarted_);
    visit("config_mismatches", m.config_mismatches_), visit("logged_mismatch", m.logged_mismatch_);
  }

 private:
  [[nodiscard]] bool has_other_settings(const Context& c, const Message& message);
  void set_log(PeerView& peer, bool has_followed, Point last);
  void log_suspicion(const Context& c, Member peer, Duration silence);
  [[nodiscard]] double phi_after(const Config& config, Member peer, Duration silence) const;

  FailureDetector links_;
  std::vector<PeerView> views_;
  std::uint64_t restarted_ = 0;                    // views that say so
  std::set<Member> config_mismatches_;             // peers with other settings: only SETTINGS counts from them
  std::map<Member, std::string> logged_mismatch_;  // what differs, as last logged
};

}  // namespace core
