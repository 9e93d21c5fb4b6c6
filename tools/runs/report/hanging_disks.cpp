#include "tools/runs/report/hanging_disks.hpp"

#include "sim/scenario/faults.hpp"

namespace tools {

HangingDisks::HangingDisks(const sim::Scenario& scenario) : lasting_(scenario.group.size()) {
  if (any_fault(scenario, sim::effect::kDelaySyncs)) conditions_.emplace(scenario);
}

void HangingDisks::on(const core::Record& record) {
  if (!conditions_ || (record.kind != core::Kind::fault && record.kind != core::Kind::heal)) return;
  conditions_->on(record, core::kNobody);
  for (core::Member node = 0; node < lasting_.size(); ++node) {
    std::optional<std::size_t>& own = lasting_[node];
    if (conditions_->hangs(node) == own.has_value()) continue;
    if (own) {
      hangs_[*own].to = record.at;
      own.reset();
    } else {
      own = hangs_.size();
      hangs_.push_back({node, record.at});
    }
  }
}

}  // namespace tools
