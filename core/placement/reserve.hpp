// Reasons why this node leaves the lead to others while there are any. Such a node is *reserved*. It says so in its
// heartbeats, promises epochs to lower nodes, and takes over from nobody: the rank of a node counts only among those
// that are fit. So a node that is up, but slow or without most of the log, costs the group no time ("gray failure":
// Huang et al., HotOS 2017). Only who claims when depends on this; that a claim is safe is the matter of EpochClaim.
#pragma once

#include "core/step/context.hpp"

namespace core {

class Reserve {
 public:
  // The leader reports with each heartbeat what is committed. This log equals the leader's up to `matched`, which
  // is 0 until the two have been compared, and ends at `held`.
  void on_commit_reported(const Config& config, Seq matched, Seq commit, Seq held = 0);
  // There is no leader, and a peer knows of so many committed entries that this node lacks. Counts only if no leader
  // has reported its commit since this node started.
  void on_entries_missed(const Config& config, Seq count);
  // This node has been asleep for so long.
  void on_stall(const Config& config, Duration length);
  // Its messages have waited for its disk for so long.
  void on_disk_delay(const Config& config, Duration delay);
  // This node sends a heartbeat. `proving`: it has failed repeatedly and has not been well for long enough since.
  void on_heartbeat(const Context& c, bool proving);

  // A leader is relieved only while it stalls: what it lacked before is in its log now, and it has proved itself.
  [[nodiscard]] Reason reason(Role role) const;
  [[nodiscard]] bool holds(Role role) const { return reason(role) != Reason::none; }
  // It has stalled again and again, and must show that it does not any more.
  [[nodiscard]] bool slow() const { return slow_; }
  // It may be about to count as slow.
  [[nodiscard]] bool has_stalled_lately() const { return score_ > 0; }
  // For long it has not even been near a stall, so it would do better than a slow leader.
  [[nodiscard]] bool steady() const { return unsteady_ == 0; }

  static void fields(auto& m, auto&& visit) {
    visit("behind", m.behind_), visit("reported", m.reported_), visit("proving", m.proving_), visit("slow", m.slow_);
    visit("score", m.score_), visit("stalled", m.stalled_), visit("slow_until", m.slow_until_);
    visit("waited", m.waited_), visit("unsteady", m.unsteady_);
  }

 private:
  static constexpr int kSteady = 10;  // heartbeats

  [[nodiscard]] bool stalls() const;

  bool behind_ = false;  // it lacks entries that were committed a heartbeat ago, so to fetch the log would take long
  Seq reported_ = 0;     // what was committed then
  bool proving_ = false;
  bool slow_ = false;
  bool stalled_ = false;  // since the last heartbeat
  int score_ = 0;         // grows with each heartbeat interval with a stall, falls with each without
  bool waited_ = false;   // since the last heartbeat, for as long as a stall, but perhaps for two syncs
  int unsteady_ = 0;      // heartbeat intervals until that is long ago
  Instant slow_until_;    // a slow node stays reserved for some time after its last stall
};

}  // namespace core
