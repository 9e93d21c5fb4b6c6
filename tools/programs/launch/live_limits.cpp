#include "tools/programs/launch/live_limits.hpp"

#include <algorithm>
#include <set>

#include "core/base/bad_input.hpp"
#include "sim/base/text/group_text.hpp"
#include "sim/judge/verdict/verdict.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/servers.hpp"

namespace tools {
namespace {

// "": it is played.
std::string unplayable_part(const sim::Fault& fault) {
  using namespace sim::effect;
  const sim::FaultType& type = type_of(fault.action);
  const auto* when = std::get_if<sim::When>(&fault.trigger);
  if (when != nullptr && (when->kind == core::Kind::call || when->kind == core::Kind::loss))
    return "`when` on a " + std::string{name_of(when->kind)};
  const bool needs_simulator = type.live_refuses || (type.has(kClock | kDisk) && !type.has(kLoseWrites));
  return needs_simulator ? "the fault " + std::string{type.name()} : "";
}

void refuse_live(const sim::Scenario& scenario, const live::Abilities& abilities) {
  if (scenario.test->in_process)
    throw BadInput(
        "a shared object runs only inside the simulator; build the node as a program, and name it with --program");
  if (scenario.servers && !abilities.no_namespaces.empty())
    throw BadInput("servers need namespaces, which this machine refuses (" + abilities.no_namespaces +
                   "). Use sudo, or a privileged container; `run` needs neither");
}

std::string note_on_writes(const sim::Scenario& scenario, const live::Abilities& abilities) {
  if (!can_lose_writes(scenario)) return "";
  if (abilities.mkfs.empty()) return "the loss of unsynced writes, which needs root, loop devices and mkfs.ext4";
  const bool is_stricter =
      scenario.disk_model == sim::DiskModel::posix || has_disk_fault(scenario, sim::DiskFault::What::torn_write);
  return is_stricter ? "torn writes, and losses that POSIX allows but ext4 does not have" : "";
}

}  // namespace

sim::Notes fit_to_live(sim::Scenario& scenario, const live::Abilities& abilities) {
  refuse_live(scenario, abilities);
  std::set<std::string> parts;
  for (const sim::Fault& fault : scenario.faults) parts.insert(unplayable_part(fault));
  parts.erase("");
  std::erase_if(scenario.faults, [](const sim::Fault& fault) { return !unplayable_part(fault).empty(); });
  const auto only_ends_others = [](const sim::Fault& fault) {
    return has_effect(fault.action, sim::effect::kEndOthers | sim::effect::kStart | sim::effect::kDisk);
  };
  if (!parts.empty() && std::ranges::all_of(scenario.faults, only_ends_others))
    throw BadInput("live cannot play " + list_text({parts.begin(), parts.end()}) +
                   ", and so would test no fault; use `run`");
  if (scenario.disk_latency) parts.emplace("disk.latency");
  if (scenario.test->threads != sim::ThreadSwitches{}) parts.emplace("threads");
  if (!scenario.test->date.empty()) parts.emplace("date");
  if (std::exchange(scenario.test->program_seed, 0) != 0) parts.emplace("program_seed");

  sim::Notes notes;
  if (!parts.empty())
    notes.push_back(sim::untested(list_text({parts.begin(), parts.end()}) + ", which live cannot play"));
  if (const std::string writes = note_on_writes(scenario, abilities); !writes.empty())
    notes.push_back(sim::untested(writes));
  if (std::ranges::any_of(scenario.faults,
                          [](const sim::Fault& one) { return std::holds_alternative<sim::When>(one.trigger); }))
    notes.push_back(sim::untested("the exact moment of `when`, since a real process runs on until the fault strikes"));
  if (!abilities.no_namespaces.empty())
    notes.push_back({"this machine refuses namespaces, so the programs can reach its files and its network"});
  return notes;
}

}  // namespace tools
