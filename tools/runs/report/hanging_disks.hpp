// The times in which the disk of a node hangs, or is so slow that the judge takes it for that.
#pragma once

#include <optional>
#include <vector>

#include "sim/judge/facts/conditions.hpp"

namespace tools {

class HangingDisks : public core::RecordSink {
 public:
  struct Hang {
    core::Member node = core::kNobody;
    core::Instant from, to = core::Instant::never();
  };

  // REQUIRES: the scenario outlives it.
  explicit HangingDisks(const sim::Scenario& scenario);

  void on(const core::Record& record) override;
  [[nodiscard]] bool needs_messages() const override { return false; }
  [[nodiscard]] const std::vector<Hang>& all() const { return hangs_; }

 private:
  std::optional<sim::Conditions> conditions_;        // empty: no fault delays a sync
  std::vector<std::optional<std::size_t>> lasting_;  // by node: its place in `hangs_`
  std::vector<Hang> hangs_;
};

}  // namespace tools
