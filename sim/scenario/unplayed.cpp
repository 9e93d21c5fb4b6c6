#include "sim/scenario/unplayed.hpp"

#include <algorithm>

#include "sim/scenario/faults.hpp"

namespace sim {
namespace {

// Of a fault that stops nodes, only the part at the disk is left out.
bool is_left_out_live(const FaultType& type) {
  return !type.live.empty() && !type.has(effect::kStop);
}

std::string unplayed_action(const Scenario& scenario, const FaultType& type) {
  std::string phrase = std::string{type.name()} + ", because `live` " + std::string{type.live};
  if (is_left_out_live(type)) return phrase;
  const bool has_unsynced = scenario.group.storage == core::Storage::durable && syncs_take_time(scenario);
  return !type.live.empty() && has_unsynced ? "the loss of data at " + phrase : "";
}

// A node can wait for a fault only at a record that it writes itself. After `crash` and `pause` it need not.
std::string unplayed_trigger(const Trigger& trigger) {
  using core::Kind;
  constexpr std::array kWrittenByRun{Kind::resume, Kind::fault, Kind::heal, Kind::violation, Kind::light};
  const auto* when = std::get_if<When>(&trigger);
  if (when == nullptr) return {};
  const std::string phrase = "the exact moment of `when: {kind: " + std::string{name_of(when->kind)} + "}`";
  if (when->kind == Kind::drop) return phrase + ", because `live` records no drop at a node that is down";
  const bool late = when->plus == Duration{} && std::ranges::count(kWrittenByRun, when->kind) > 0;
  return late ? phrase + ", because `live` strikes a little later" : "";
}

bool may_miscount_messages(const Scenario& scenario) {
  const auto is_numbered = [](const MessageFate& fate) { return fate.nth != MessageFate::kAll; };
  return std::ranges::any_of(scenario.messages, is_numbered) &&
         (any_fault(scenario, effect::kStop | effect::kStopInTurn | effect::kFailWrites | effect::kCloseLinks) ||
          !scenario.membership.empty());
}

}  // namespace

std::vector<std::string> unplayed_live(const Scenario& scenario) {
  std::vector<std::string> phrases;
  const auto add = [&](const std::string& phrase) {
    if (!phrase.empty() && std::ranges::count(phrases, phrase) == 0) phrases.push_back(phrase);
  };
  for (const Fault& fault : scenario.faults) {
    add(unplayed_action(scenario, type_of(fault.action)));
    add(unplayed_trigger(fault.trigger));
  }
  if (scenario.transport == TransportModel::tcp) add("`transport: tcp`, because " + std::string{kLossAboveTcp});
  if (may_miscount_messages(scenario))
    add("the exact `nth` of `messages`, because `live` counts only those that reach the receiver's present process");
  if (scenario.dispatch && scenario.dispatch->patience != DispatchLoad{}.patience)
    add("`patience` of `dispatch`, because the clients of `live` have their own timeouts");
  return phrases;
}

bool plays_no_fault_live(const Scenario& scenario) {
  const auto left_out = [](const Fault& fault) { return is_left_out_live(type_of(fault.action)); };
  const auto idle = [&](const Fault& fault) { return left_out(fault) || has_effect(fault.action, effect::kEndOthers); };
  return std::ranges::any_of(scenario.faults, left_out) && std::ranges::all_of(scenario.faults, idle);
}

bool syncs_take_time(const Scenario& scenario) {
  return scenario.disk_latency || has_disk_fault(scenario, DiskFault::What::slow) ||
         has_disk_fault(scenario, DiskFault::What::hang);
}

}  // namespace sim
