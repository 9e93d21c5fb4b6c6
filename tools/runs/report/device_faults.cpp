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

std::string DeviceFaults::on(const core::Record& record) {
  const std::vector<core::Member>& nodes = record.more->nodes;
  const sim::FaultType& type = sim::type_of(record, scenario_);
  std::erase_if(faults_, [&](const InForce& fault) { return ends_fault_at(record, *fault.type, fault.nodes); });
  if (type.has(kOfDevice) && record.kind == core::Kind::fault) faults_.push_back({record.number, nodes, &type});
  if (!type.has(kOfDevice) || record.kind == core::Kind::fault) return fault_text(record, scenario_);

  const auto is_it = [&](const InForce& fault) { return fault.number == record.number && fault.nodes == nodes; };
  if (const auto ended = std::ranges::find_if(faults_, is_it); ended != faults_.end()) faults_.erase(ended);
  const auto other = std::ranges::find_if(faults_, [&](const InForce& fault) {
    return fault.type->key == type.key && std::ranges::find_first_of(fault.nodes, nodes) != fault.nodes.end();
  });
  if (other == faults_.end()) return fault_text(record, scenario_);
  const auto device = [&](const std::vector<core::Member>& of) {
    return "the " + std::string{type.key} + " of " + members_text(of, scenario_.group);
  };
  const std::string was = state_under(type), is = state_under(*other->type);
  const std::string ends = was == is ? "a fault of " + device(nodes) + " ends" : device(nodes) + " is no longer " + was;
  return ends + ", but " + (other->nodes == nodes ? "it" : device(other->nodes)) + " is still " + is;
}

}  // namespace tools
