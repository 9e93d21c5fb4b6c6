#include "sim/scenario/faults.hpp"

#include <algorithm>

#include "core/base/check.hpp"

namespace sim {
namespace {

// Tells apart the rows that share a struct.
struct RowNumber {
  std::size_t operator()(const Crash& crash) const { return crash.orderly ? 2 : std::size_t{crash.power_off}; }
  std::size_t operator()(const DiskFault& disk) const { return static_cast<std::size_t>(disk.what); }
  std::size_t operator()(const RollingRestart& restart) const { return static_cast<std::size_t>(restart.by); }
  std::size_t operator()(const auto&) const { return 0; }
};

// By struct and RowNumber.
auto rows_of_structs() {
  std::array<std::vector<const FaultType*>, std::variant_size_v<Action>> all;
  for (const FaultType& type : fault_types()) {
    std::vector<const FaultType*>& rows = all.at(type.blank.index());
    const std::size_t number = std::visit(RowNumber{}, type.blank);
    rows.resize(std::max(rows.size(), number + 1));
    rows[number] = &type;
  }
  return all;
}

template <class Patch>
Patch* patch_in(auto& action) {
  const auto find = [](auto& one) -> Patch* {
    if constexpr (requires { one.patch; }) return &one.patch;
    return nullptr;
  };
  return std::visit(find, action);
}

}  // namespace

FaultEffects FaultType::ended_by() const {
  using namespace effect;
  if (has(kStop | kStopInTurn)) return kStart | kCalm;
  if (has(kPause)) return kEndOthers | kStop | kStopInTurn;
  return has(kLasting) ? kEndOthers : 0;
}

const FaultType& type_of(const Action& action) {
  static const auto all = rows_of_structs();
  const std::vector<const FaultType*>& rows = all.at(action.index());
  const std::size_t number = std::visit(RowNumber{}, action);
  core::check(number < rows.size() && rows[number] != nullptr, "each fault has a row in fault_table.cpp");
  return *rows[number];
}

const FaultType& type_of(FaultKind kind) {
  const bool is_of_link = std::ranges::count(kLinkTroubles, kind) > 0;
  return *std::ranges::find(fault_types(), name_of(is_of_link ? FaultKind::link : kind), &FaultType::name);
}

const Action* action_of(const core::Record& record, const Scenario& scenario) {
  if (record.more == nullptr || record.number >= scenario.faults.size()) return nullptr;
  const Action& action = scenario.faults[record.number].action;
  return name_of(action) == record.more->text ? &action : nullptr;
}

const FaultType& type_of(const core::Record& record) {
  static const FaultType unknown;
  if (record.more == nullptr || (record.kind != core::Kind::fault && record.kind != core::Kind::heal)) return unknown;
  for (const FaultType& type : fault_types())
    if (record.more->text == type.key) return type;
  return unknown;
}

const FaultType& type_of(const core::Record& record, const Scenario& scenario) {
  const Action* action = action_of(record, scenario);
  return action != nullptr ? type_of(*action) : type_of(record);
}

bool any_fault(const Scenario& scenario, FaultEffects any) {
  return std::ranges::any_of(scenario.faults, [&](const Fault& fault) { return has_effect(fault.action, any); });
}

bool lacks_files_for(const FaultType& type, const Scenario& scenario) {
  if (!scenario.test || !scenario.test->in_process) return false;
  if (scenario.test->saves_later && type.has(effect::kDelaySyncs | effect::kLoseWrites)) return false;
  return type.has(effect::kDisk | effect::kDamage) && type.search != FaultKind::corrupt;
}

std::vector<Target*> targets_of(Action& action) {
  std::vector<Target*> targets;
  const auto collect = [&](auto& one) {
    if constexpr (requires { one.who; }) targets = {&one.who};
    if constexpr (requires { one.from; }) targets = {&one.from, &one.to};
    if constexpr (requires { one.groups; })
      for (Target& group : one.groups) targets.push_back(&group);
  };
  std::visit(collect, action);
  return targets;
}

bool strikes_clients(const Action& action, const Scenario& scenario) {
  if (std::holds_alternative<Partition>(action) || std::holds_alternative<ShapedPartition>(action)) return true;
  if (scenario.regions.empty() || !has_effect(action, effect::kCloseLinks | effect::kDegradeLinks)) return false;
  if (const LinkPatch* const patch = patch_of(action); patch != nullptr && !patch->types.empty()) return false;
  Action copy = action;
  return std::ranges::any_of(targets_of(copy), [&](const Target* target) {
    return std::ranges::any_of(scenario.regions,
                               [&](const auto& region) { return names_region(*target, region.second); });
  });
}

const Target& nodes_of(const Action& action) {
  static const Target none;
  const auto find = [](const auto& one) -> const Target& {
    if constexpr (requires { one.who; }) return one.who;
    return none;
  };
  return std::visit(find, action);
}

const LinkPatch* patch_of(const Action& action) {
  return patch_in<const LinkPatch>(action);
}

LinkPatch* patch_of(Action& action) {
  return patch_in<LinkPatch>(action);
}

}  // namespace sim
