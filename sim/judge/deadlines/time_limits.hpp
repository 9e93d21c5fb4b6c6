// How long things may take in a group whose quorum is well: the bounds of exemptions.hpp. They follow from
// the scenario and from figures that the manual promises. None is read from core/, which they judge.
#pragma once

#include "sim/judge/deadlines/well_quorum.hpp"
#include "sim/judge/facts/conditions.hpp"

namespace sim {

class TimeLimits {
 public:
  // REQUIRES: everything given outlives it.
  TimeLimits(const Scenario& scenario, const Conditions& conditions) : scenario_{scenario}, conditions_{conditions} {}

  static constexpr Duration kBound = Duration::s(1);          // of `progress`
  static constexpr Volume kWindow{0, 256 << 10};              // that a node may send ahead on one link
  static constexpr Duration kLongestRepeat = Duration::s(2);  // `retransmit` doubles up to this

  // From the acceptance of an event to its acknowledgement, if nothing is lost and nothing is ahead of it: the bound,
  // and eight round trips and syncs, since it may come just when the lead is handed over.
  [[nodiscard]] static Duration of_event(const WellQuorum& quorum);
  // Until a message and its answer have almost certainly got through the quorum's lossy links.
  [[nodiscard]] Duration of_repeats(const WellQuorum& quorum) const;
  // Until what was lost in a silence of this length is sent again: the waits have doubled meanwhile.
  [[nodiscard]] Duration of_repeat_after(Duration silence) const;
  // For which events occupy links and disks. Nothing if there is no quorum.
  [[nodiscard]] Duration of_transfer(const WellQuorum& quorum, Volume volume) const;
  // From the return of a member until it has the entries that it lacks.
  [[nodiscard]] Duration of_catching_up(const WellQuorum& quorum, Volume lacking) const;
  // From the failure of a leader, or of a node that stands for election, until another one leads.
  [[nodiscard]] Duration of_election() const;
  // The same if that node still runs, and only its disk or its links are slow.
  [[nodiscard]] Duration of_replacement(Member slow) const;
  // From the loss of a link to the leader until the node at its other end uses a way by others.
  [[nodiscard]] Duration of_detour() const;

 private:
  [[nodiscard]] Duration queueing_time(Member leader) const;

  const Scenario& scenario_;
  const Conditions& conditions_;
};

}  // namespace sim
