// Follows the well quorum (well_quorum.hpp) and its leader through a run, for the parts of `progress`.
#pragma once

#include "sim/judge/deadlines/time_limits.hpp"
#include "sim/judge/deadlines/well_quorum.hpp"

namespace sim {

// What a record has changed.
struct QuorumChange {
  bool formed = false;  // there was no well quorum before
  BitSet left, joined;
  BitSet lost, back;  // nodes that the quorum reaches no longer, or again
  BitSet cut_off;     // members that have lost their link to a leader outside the quorum
  WellQuorum before;  // QuorumWatch::speed() until now
};

class QuorumWatch {
 public:
  // REQUIRES: everything given outlives it, and knows each record first.
  explicit QuorumWatch(const GroupFacts& sources);

  // Returns true if update() is due.
  bool on_role(const core::Record& record);
  QuorumChange update();

  [[nodiscard]] bool exists() const { return size_ > 0; }
  [[nodiscard]] std::int64_t size() const { return size_; }
  [[nodiscard]] const BitSet& members() const { return quorum_.members; }
  [[nodiscard]] bool has(std::size_t member) const { return quorum_.members.has(member); }
  // These and the members that only the load keeps out. Known if there is no well quorum, or for `acked_within`.
  [[nodiscard]] const BitSet& members_under_any_load() const { return under_any_load_; }
  // A leader outside the quorum may stay if its links are slow or lossy, but carry the load: then they count here, too.
  [[nodiscard]] const WellQuorum& speed() const { return quorum_; }
  [[nodiscard]] Member leader() const { return sources_.leader(); }
  // The nodes whose last role was to lead or to stand for election.
  [[nodiscard]] const BitSet& candidates() const { return candidates_; }
  // Its process runs and has a link to a member.
  [[nodiscard]] bool reaches(Member node) const { return reached_.has(node); }
  // It is a candidate, and nothing is wrong with it but its distance from the quorum.
  [[nodiscard]] bool is_distant(Member node) const;
  // It is reached, but its disk or one of its links is slow, lossy or thin. REQUIRES: it is not in the quorum.
  [[nodiscard]] bool is_slow(Member node) const;
  [[nodiscard]] bool has_only_wrong_clock(Member node) const;  // REQUIRES: likewise
  // All members are standbys, and they leave the lead to a voter outside the quorum.
  [[nodiscard]] bool has_only_standbys() const;
  [[nodiscard]] bool carries_load(Member a, Member b) const;

  [[nodiscard]] const GroupFacts& sources() const { return sources_; }
  [[nodiscard]] const core::Timing& timing() const { return sources_.scenario.group.timing; }
  [[nodiscard]] const TimeLimits& limits() const { return limits_; }

 private:
  [[nodiscard]] bool linked(std::size_t a, std::size_t b) const;
  void add_links_of(Member leader);
  void find_members_under_any_load();

  const GroupFacts& sources_;
  WellQuorumFinder finder_;
  TimeLimits limits_;
  WellQuorum quorum_;  // without members if there is none
  std::int64_t size_ = 0;
  BitSet under_any_load_;
  BitSet candidates_, reached_, cut_off_;
};

}  // namespace sim
