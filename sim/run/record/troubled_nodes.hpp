// Follows, by the records of a run, since when and until when each node has had a fault with some effects.
#pragma once

#include "core/trace/record.hpp"
#include "sim/scenario/faults.hpp"

namespace sim {

class TroubledNodes final : public core::RecordSink {
 public:
  // The last time in which a node had such faults without a break. It may end in the future.
  struct Period {
    core::Instant from{}, until{};
  };

  // REQUIRES: the scenario outlives this.
  TroubledNodes(const Scenario& scenario, FaultEffects effects)
      : scenario_{scenario}, effects_{effects}, periods_(scenario.group.size()) {}

  void on(const core::Record& record) override;
  [[nodiscard]] bool needs_messages() const override { return false; }
  [[nodiscard]] const std::vector<Period>& periods() const { return periods_; }  // by node

 private:
  const Scenario& scenario_;
  FaultEffects effects_;
  std::vector<Period> periods_;
};

}  // namespace sim
