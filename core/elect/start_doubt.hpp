// A disk may go back in time while its node is down, and nothing on it shows that. So the log of a *restarted* voter,
// one that has followed no leader since its start, may lack what it has acknowledged, and a quorum that includes it may
// lack a committed entry. A claim then awaits further promises, and takes the best log of all.
//
// Beside a running voter that wait is brief. If none runs, the whole group has started again. A voter that is missing
// may then have the only copy of the newest entries, so no node leads without it for some time.
#pragma once

#include <optional>

#include "core/elect/electorate.hpp"
#include "core/elect/epoch_claim.hpp"

namespace core {

class StartDoubt {
 public:
  // The missing voters may have had leaders of which this node knows nothing. Their entries must not pass for its own.
  static constexpr Epoch kSkippedEpochs = 100;
  // For missing voters, from when the node first sees a quorum.
  static Duration patience(const Timing& timing) { return timing.election_timeout * 2; }

  // What is known of the peers has changed. REQUIRES: the node has followed no leader since its start.
  void update(const Context& c, const Electorate& group);
  void on_leader() { missing_.clear(), waits_ = false; }

  // The node may not lead yet.
  [[nodiscard]] bool waits() const { return waits_; }
  [[nodiscard]] const std::vector<Member>& missing() const { return missing_; }
  // True once: it claims without the missing voters.
  bool gives_up() { return !missing_.empty() && !std::exchange(gave_up_, true); }
  // Nothing: a quorum is enough. `has_followed`: this node has, since its start.
  [[nodiscard]] std::optional<EpochClaim::Witnesses> witnesses(const Context& c, const Electorate& group,
                                                               bool has_followed) const;

  static void fields(auto& m, auto&& visit) {
    visit("until", m.until_), visit("missing", m.missing_), visit("waits", m.waits_), visit("gave_up", m.gave_up_);
  }

 private:
  std::optional<Instant> until_;
  std::vector<Member> missing_;  // of a group that has started again
  bool waits_ = false, gave_up_ = false;
};

}  // namespace core
