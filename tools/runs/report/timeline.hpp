// A run as a picture made of characters: the roles of each node over time, outages, faults, violations, and the spans
// in which a connected majority had no leader, or no client was served.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/judge/verdict/verdict.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/runs/figures/stalls.hpp"
#include "tools/runs/report/fault_lanes.hpp"

namespace tools {

class Timeline : public core::RecordSink {
 public:
  // REQUIRES: the facts outlive it, and know each record first.
  explicit Timeline(const sim::RunFacts& run);

  void on(const core::Record& record) override;
  [[nodiscard]] bool needs_messages() const override { return false; }

  void show(const std::vector<Stall>& stalls);
  // Lines of at most 80 columns; empty if the run took no time. `leaderless`, `without_quorum`: see sim::Judgement.
  [[nodiscard]] std::string draw(core::Instant end, const std::vector<sim::Span>& leaderless, const Style& style,
                                 const std::vector<sim::Span>& without_quorum = {}) const;

 private:
  // If a slice has several states, the one that comes last here is shown.
  enum class State : std::uint8_t { absent, follower, learner, recovering, electing, hanging, down, paused, leader };
  static constexpr std::size_t kStates = 9;
  struct Change {
    core::Instant at;
    State state = State::absent;
    core::Epoch epoch = 0;  // leader: the epoch
  };
  using NodeHistory = std::vector<Change>;
  struct Symbol;
  using Slices = std::vector<State>;

  static const Symbol& symbol_of(State state);
  static State state_of(const sim::NodeSpan& span);

  void on_fault(const core::Details& fault);
  [[nodiscard]] core::Instant end_of_picture(core::Instant end, const std::vector<NodeHistory>& histories) const;
  [[nodiscard]] std::vector<NodeHistory> histories() const;  // by member
  [[nodiscard]] std::vector<core::Member> rows_to_show(const std::vector<NodeHistory>& histories) const;
  [[nodiscard]] Slices slices_of(core::Member node, const NodeHistory& history, const TimeScale& scale) const;
  [[nodiscard]] Strip row(const NodeHistory& history, const Slices& slices, const TimeScale& scale,
                          const Style& style) const;
  [[nodiscard]] Strip violations(const TimeScale& scale, const Style& style) const;
  [[nodiscard]] std::vector<std::string> legend(const std::vector<Slices>& shown, const Style& style) const;

  const sim::RunFacts& run_;
  const sim::Scenario& scenario_;
  std::vector<std::size_t> struck_with_;  // by member: the fewest nodes among which a fault has struck it
  FaultLanes faults_;
  std::vector<sim::Span> stalls_;
  std::vector<core::Instant> violated_;
  std::string first_violated_;  // invariant
};

}  // namespace tools
