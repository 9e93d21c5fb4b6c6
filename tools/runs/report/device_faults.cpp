#include "tools/runs/report/device_faults.hpp"

#include <algorithm>

#include "sim/base/text/group_text.hpp"
#include "tools/runs/trace/fault_text.hpp"

namespace tools {
namespace {

constexpr sim::FaultEffects kOfDevice = sim::effect::kDisk | sim::effect::kClock;

// What the device is while the fault lasts.
std::string state_under(const sim::FaultType& type) {
  if (type.has(sim::effect::kClock)) return "wrong";
  if (type.variant == "full" || type.variant == "slow") return std::string{type.variant};
  if (type.variant == "hang") return "hanging";
  return type.has(sim::effect::kLoseWrites) ? "unsafe in a crash" : "failing";
}

}  // namespace

std::string fault_sentence(const core::Record& record, const sim::RunFacts& run) {
  const std::vector<core::Member>& nodes = record.more->nodes;
  const sim::FaultType& type = sim::type_of(record, run.scenario);
  if (!type.has(kOfDevice) || record.kind == core::Kind::fault) return fault_text(record, run.scenario);
  const auto found = std::ranges::find_if(run.faults.in_force(), [&](const sim::FaultSpan* fault) {
    return fault->type->key == type.key && std::ranges::find_first_of(fault->nodes, nodes) != fault->nodes.end();
  });
  if (found == run.faults.in_force().end()) return fault_text(record, run.scenario);
  const sim::FaultSpan* const other = *found;
  const auto device = [&](const std::vector<core::Member>& of) {
    return "the " + std::string{type.key} + " of " + members_text(of, run.scenario.group);
  };
  const std::string was = state_under(type), is = state_under(*other->type);
  const std::string ends = was == is ? "a fault of " + device(nodes) + " ends" : device(nodes) + " is no longer " + was;
  return ends + ", but " + (other->nodes == nodes ? "it" : device(other->nodes)) + " is still " + is;
}

}  // namespace tools
