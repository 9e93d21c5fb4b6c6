// How fast disks and links are: as the scenario says, and as its faults in force change them.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/hardware/machine/active_faults.hpp"
#include "sim/hardware/network/network.hpp"
#include "sim/judge/facts/fault_spans.hpp"
#include "sim/scenario/link_kinds.hpp"

namespace sim {

// An `io_error` has struck.
bool is_failed_sync(const core::Record& record);

class Conditions {
 public:
  // REQUIRES: both outlive it.
  Conditions(const Scenario& scenario, const FaultSpans& faults);

  // To be called when a fault of links or machines has begun or ended.
  void update();

  // An item of `messages` troubles the link until then. That does not change its LinkQuality.
  void trouble(core::Link link, core::Instant until);
  // When the next such trouble ends; never() if none will.
  [[nodiscard]] core::Instant troubled_until() const { return troubled_until_; }
  void end_troubles(core::Instant now);  // those that are over
  [[nodiscard]] bool any_troubled() const { return !troubled_.empty(); }
  [[nodiscard]] bool is_troubled(Member a, Member b) const {
    return troubled_.contains({a, b}) || troubled_.contains({b, a});
  }
  // Since when a fault has let the link lose all messages; never() if it does not.
  [[nodiscard]] core::Instant loses_all_since(core::Link link) const;
  [[nodiscard]] bool loses_all(core::Link link) const;  // by a fault, or as the scenario sets it up

  // Both directions of a link together: the longest time that a message and its answer travel, the greater loss and the
  // lesser bandwidth. With `transport: tcp`, loss also costs throughput and time.
  struct LinkQuality {
    Duration round_trip;
    std::uint32_t loss_ppm = 0;
    std::uint64_t bits_per_second = 0;
    Duration held_by_loss{};  // for how long one lost packet keeps back all messages

    [[nodiscard]] bool is_as_good_as(const LinkKind& other) const {
      return round_trip <= other.round_trip && loss_ppm <= other.loss_ppm && bits_per_second >= other.bits_per_second;
    }
  };
  [[nodiscard]] LinkQuality between(Member a, Member b) const;
  // A fault in force, of which both are ends, sets a bandwidth; with `transport: tcp`, any link fault may lower it.
  [[nodiscard]] bool is_thinned(Member a, Member b) const;
  // All links are as the scenario says for all.
  [[nodiscard]] bool links_alike() const { return !network_.has_changes(); }

  // The longest time that a sync takes; forever() if the disk hangs, is full or keeps failing. An error that strikes
  // only `once` is a disturbance when it does, and no condition.
  [[nodiscard]] Duration sync(Member member) const;
  // A fault in force makes its syncs slow, or fail, however slightly.
  [[nodiscard]] bool has_disk_fault(Member member) const;
  [[nodiscard]] bool delays_syncs(Member member) const;  // a fault makes them slow, or hang
  // A sync takes longer than the silence after which a node is suspected: the node is as good as stopped, once it
  // writes something.
  [[nodiscard]] bool hangs(Member member) const;
  [[nodiscard]] std::int32_t drift_ppm(Member member) const { return devices_.drift_ppm(member); }
  // The clock's rate is as right as the group assumes.
  [[nodiscard]] bool clock_is_right(Member member) const;
  // The silence after which a node with regular heartbeats is suspected, and the longest that any node can bear.
  [[nodiscard]] Duration suspicion_timeout() const { return suspicion_timeout_; }
  [[nodiscard]] Duration longest_suspicion_timeout() const { return longest_suspicion_timeout_; }
  // How long a claim may take.
  [[nodiscard]] Duration claim_timeout() const {
    return std::max(scenario_.group.timing.answer_timeout, scenario_.group.timing.heartbeat_interval);
  }

 private:
  // The shortest and the longest time that a sync takes.
  [[nodiscard]] std::pair<Duration, Duration> sync_range(Member member) const;

  const Scenario& scenario_;
  const FaultSpans& faults_;
  mutable Network network_;  // it keeps the models that it has worked out
  ActiveFaults devices_;
  std::map<core::Link, core::Instant> troubled_;  // until when
  core::Instant troubled_until_ = core::Instant::never();
  std::optional<LatencyTable> usual_sync_;
  Duration suspicion_timeout_, longest_suspicion_timeout_;
};

}  // namespace sim
