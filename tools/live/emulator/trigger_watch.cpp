#include "tools/live/emulator/trigger_watch.hpp"

namespace tools {
namespace {

bool waits_for(const sim::When& when, const core::Record& record) {
  if (when.kind != record.kind || record.at.ns < when.after.value_or(core::Duration{}).ns) return false;
  if (when.node != core::kNobody && when.node != record.node) return false;
  if (when.type.empty()) return true;
  return record.event != nullptr ? when.type == record.event->type : when.type == type_of_message(record);
}

}  // namespace

TriggerWatch::TriggerWatch(const sim::Scenario& scenario, SharedMemoryLog& log)
    : log_{log}, members_{scenario.group.size()} {
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    const auto* when = std::get_if<sim::When>(&scenario.faults[i].trigger);
    if (when != nullptr && when->plus == core::Duration{}) triggers_.emplace(i, *when);
  }
}

// The run counts in the order of the records' times. Around the nth, this count differs by at most one for each node.
bool TriggerWatch::count(const core::Record& record) {
  bool near = false;
  for (const auto& [fault, when] : triggers_) {
    if (!waits_for(when, record)) continue;
    const std::uint64_t seen = log_.count_for(fault);
    if (seen + members_ >= when.nth && seen <= when.nth + members_) near = true;
  }
  return near;
}

}  // namespace tools
