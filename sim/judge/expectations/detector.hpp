// Measures the failure detectors against what the records say about the nodes. Each suspicion is judged by the state of
// the suspect at that instant:
//   silent   a detection; only the first one of a silence by each observer counts. A node is silent if it has crashed
//   or
//            is paused, if its disk hangs, or if a fault closes its link to the observer or lets it lose all messages
//   live     a false suspicion; if it is taken back while both live, a flap
//   refused by the observer, or it has left the group; or the observer is stopped: not counted
// A paused node counts as dead, because it does nothing; right after it resumes, suspecting it is wrong. If a node was
// already suspected when it fell silent, or the observer has been down or paused since, there is no delay to measure.
#pragma once

#include <vector>

#include "sim/judge/facts/group_facts.hpp"
#include "sim/judge/verdict/bit_set.hpp"
#include "sim/judge/verdict/verdict.hpp"

namespace sim {

// REQUIRES: the facts outlive it, and have processed all records before the present one.
class DetectorMeter {
 public:
  explicit DetectorMeter(const GroupFacts& run) : run_{run}, peers_(run.scenario.group.size()) {}

  // Uses suspect, trust, start, restart, resume, crash and pause records of the group's nodes.
  void on(const core::Record& record);

  [[nodiscard]] DetectorReport report() const;
  [[nodiscard]] const std::vector<core::Record>& false_suspicions() const { return false_suspicions_; }

 private:
  struct Peer {
    bool left = false;  // it has left the group, as asked to
    BitSet accusers{};  // nodes that suspect it wrongly
    core::Instant runs_since{};
    std::vector<core::Instant> detected{};  // by observer: when the silence began that it has detected last
  };

  void on_suspect(const core::Record& record);
  [[nodiscard]] core::Instant silent_since(core::Link link) const;  // never(): the sender is heard

  const GroupFacts& run_;
  std::vector<Peer> peers_;
  std::vector<Duration> delays_;  // from the silence to the suspicion
  std::vector<core::Record> false_suspicions_;
  std::uint64_t flaps_ = 0;
};

}  // namespace sim
