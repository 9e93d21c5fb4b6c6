#include "sim/run/record/troubled_nodes.hpp"

#include <algorithm>

namespace sim {

void TroubledNodes::on(const core::Record& record) {
  if (record.kind != core::Kind::fault) return;
  const Fault& fault = scenario_.faults.at(record.number);
  for (const Member node : record.more->nodes) {
    Period& period = periods_[node];
    if (has_effect(fault.action, effect::kEndOthers | effect::kStart)) period.until = std::min(period.until, record.at);
    if (!has_effect(fault.action, effects_)) continue;
    if (period.until <= record.at) period.from = record.at;
    period.until = std::max(period.until, fault.lasts ? record.at + *fault.lasts : core::Instant::never());
  }
}

}  // namespace sim
