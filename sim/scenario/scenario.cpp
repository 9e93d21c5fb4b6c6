#include "sim/scenario/scenario.hpp"

#include <algorithm>

#include "core/group/settings.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/invariants.hpp"
#include "sim/scenario/workloads.hpp"

namespace sim {

std::string_view name_of(const Action& action) {
  return type_of(action).key;
}

bool is_use(const Action& action) {
  return has_effect(action, effect::kUse);
}

bool destroys_state(const Action& action) {
  return has_effect(action, effect::kDamage);
}

bool can_end(const Action& action) {
  return has_effect(action, effect::kLasting | effect::kStop | effect::kStopInTurn);
}

const std::vector<std::string>& invariant_names() {
  static const std::vector<std::string> names = [] {
    std::vector<std::string> out;
    for (const Rule& invariant : kInvariantRules) out.emplace_back(invariant.name);
    return out;
  }();
  return names;
}

std::uint64_t submissions(const SubmitLoad& load) {
  if (load.stop <= load.start) return 0;
  return static_cast<std::uint64_t>(((load.stop - load.start).ns + load.interval.ns - 1) / load.interval.ns);
}

// Its id is a UUIDv7 (RFC 9562), as if the nodes had been created a millisecond apart. It is the same in every run.
core::MemberInfo numbered_member(std::size_t index) {
  constexpr std::uint64_t first_millisecond = 0x018F'3E6C'0001, version = 0x7000, variant = 0x8000'0000'0000'0000;
  return {"n" + std::to_string(index + 1), {(first_millisecond + index) << 16 | version, variant | (index + 1)}, 0};
}

bool founds(const Scenario& scenario, Member member) {
  const MembershipChange* first = nullptr;
  for (const MembershipChange& change : scenario.membership)
    for (const Atom& atom : change.who)
      if (atom.who == Atom::Who::member && atom.member == member && (first == nullptr || change.at < first->at))
        first = &change;
  return first == nullptr || first->kind == MembershipChange::Kind::leave;
}

void seal(Scenario& scenario) {
  scenario.group.apps.of<core::KeyValuePlan>().on = uses_key_value(scenario);
  core::seal(scenario.group);
  for (auto& [member, own] : scenario.own_settings) {
    own.members = scenario.group.members;
    own.apps = scenario.group.apps;
    core::seal(own);
  }
}

bool uses_key_value(const Scenario& scenario) {
  return std::ranges::any_of(scenario.workload, [](const SubmitLoad& load) { return load.kv_keys > 0; }) ||
         std::ranges::any_of(scenario.events, [](const PlannedEvent& event) { return !event.kv.empty(); });
}

bool reads_at_end(std::string_view test) {
  return workload_named(test).reads_at_end;
}

bool shows_losses_at_end(const TestLoad& test) {
  return reads_at_end(test.test) || judges_order(test);
}

bool orders_may_differ(const Scenario& scenario) {
  return scenario.test && workload_named(scenario.test->test).orders_may_differ;
}

bool judges_order(const TestLoad& test) {
  return has_model(test.test, DataModel::events);
}

// As long as in Maelstrom. In a short run, a third of what is left is for the reads.
Duration recovery_time(const TestLoad& load, Duration run) {
  return std::min(Duration::s(10), (run - load.stop) / 3 * 2);
}

bool has_disk_fault(const Scenario& scenario, DiskFault::What what) {
  return std::ranges::any_of(scenario.faults, [&](const Fault& fault) {
    const auto* disk = std::get_if<DiskFault>(&fault.action);
    return disk != nullptr && disk->what == what;
  });
}

bool can_lose_writes(const Scenario& scenario) {
  return any_fault(scenario, effect::kLoseWrites);
}

bool simulates_files(const Scenario& scenario) {
  const auto waits_for_call = [](const Fault& fault) {
    const auto* when = std::get_if<When>(&fault.trigger);
    return when != nullptr && when->kind == core::Kind::call;
  };
  if (scenario.test && scenario.test->saves_later) return true;
  return scenario.servers || any_fault(scenario, effect::kLoseWrites | effect::kDisk | effect::kOneFile) ||
         std::ranges::any_of(scenario.faults, waits_for_call);
}

bool names_region(const Target& target, const Target& region) {
  return !region.empty() && std::ranges::all_of(region, [&](Atom node) {
    node.by_region = true;
    return std::ranges::find(target, node) != target.end();
  });
}

bool has_load_clients(const Scenario& scenario) {
  return std::ranges::any_of(scenario.workload, [](const SubmitLoad& load) { return load.clients > 0; });
}

}  // namespace sim
