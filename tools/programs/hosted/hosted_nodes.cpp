#include "tools/programs/hosted/hosted_nodes.hpp"

#include <set>

#include "sim/base/text/group_text.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/kernel/disk/file_pattern.hpp"
#include "sim/programs/computer/program_computers.hpp"
#include "sim/run/record/recorder.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/write/scenario_yaml.hpp"
#include "tools/base/free_name.hpp"
#include "tools/programs/hosted/hosted_actor.hpp"

namespace tools {
namespace {

FatalReport fatal_report_of(const ComputerRun& run, const std::string& folder) {
  sim::Scenario scenario = run.scenario;
  scenario.seed = run.seed;
  const std::string seed = std::to_string(run.seed);
  const std::string path =
      free_name((folder.empty() ? run.directory.native() : folder) + "/program-ended-seed-" + seed + ".yaml");
  return {path, scenario_yaml(scenario, "A node has ended the simulator's process in this run."),
          ", with seed " + seed + ". The scenario is saved as " + path +
              ".\nTo shrink and explain this, build the node as a program, without -shared.\n"};
}

std::vector<std::string> without_effect(const sim::Scenario& scenario) {
  std::set<std::string> names;
  for (const sim::Fault& fault : scenario.faults)
    if (const sim::FaultType& type = type_of(fault.action); lacks_files_for(type, scenario)) names.emplace(type.name());
  if (scenario.disk_latency && !may_sync(scenario)) names.emplace("disk.latency");
  if (scenario.test->threads != sim::ThreadSwitches{}) names.emplace("threads");
  return {names.begin(), names.end()};
}

// Only a request can wake such a group. It may be done, or in a deadlock. Nodes that only ever answer requests are idle
// by design, and so is any group after the load.
std::optional<sim::Note> note_on_silence(const HostedRun& nodes) {
  constexpr core::Duration kLeast = core::Duration::s(1);
  const sim::Scenario& scenario = nodes.run.scenario;
  if (!nodes.first_to_end.empty() || std::ranges::any_of(nodes.nodes, &HostedRun::Node::has_timer)) return std::nullopt;
  if (has_clients(scenario) && !nodes.last_active) return std::nullopt;
  const core::Instant since = nodes.last_active.value_or(core::Instant{});
  const core::Duration busy = has_clients(scenario) ? scenario.test->stop : scenario.duration;
  if (since + kLeast > core::Instant{} + busy) return std::nullopt;
  return sim::Note{"the group is silent from " + sim::in_seconds(since) +
                   " on: no node has a timer, and no message arrives" +
                   (scenario.test->monitor_judges_end ? "" : ". If that is a deadlock, a monitor can demand progress")};
}

class HostedNodes final : public ProgramComputers {
 public:
  HostedNodes(ComputerRun run, const std::string& failures)
      : ProgramComputers{run},
        run_{std::move(run)},
        guard_{fatal_report_of(run_, failures)},
        monitor_{run_, guard_},
        nodes_{run_, guard_, monitor_, std::vector<HostedRun::Node>(run_.scenario.group.size())} {
    run_.parts.recorder.match_files_by(program::file_matches);
  }

  std::unique_ptr<sim::Actor> start(const sim::NodeStart& start) override {
    return std::make_unique<HostedActor>(nodes_, start);
  }

  void on_crash(core::Member member, sim::Disk::OnCrash writes, bool power_off) override {
    if (const std::optional<core::Details> loss = nodes_.nodes[member].saves.on_crash())
      run_.parts.recorder.on({.kind = core::Kind::loss, .node = member, .more = &*loss});
    ProgramComputers::on_crash(member, writes, power_off);
    monitor_.on_crash(member);
    report_destructor(member, std::exchange(nodes_.nodes[member].failed_destructor, std::nullopt));
  }

  sim::Notes end_time() override {
    sim::Notes notes;
    monitor_.end_time(notes);
    if (std::optional<sim::Note> note = note_on_silence(nodes_)) notes.push_back(std::move(*note));
    return notes;
  }

  sim::Notes end() override {
    sim::Notes notes = ProgramComputers::end();
    monitor_.end(notes);
    for (core::Member member = 0; member < nodes_.nodes.size(); ++member)
      if (HostedObject* const object = nodes_.nodes[member].object) report_destructor(member, object->destroy());
    if (const std::vector<std::string> names = without_effect(run_.scenario); !names.empty())
      notes.push_back(
          sim::untested(list_text(names) + ", since a shared object has no files or threads; build it as a program"));
    return notes;
  }

  [[nodiscard]] std::vector<sim::RuleAccount> accounts() const override {
    std::vector<sim::RuleAccount> rules = ProgramComputers::accounts();
    rules.insert(rules.end(), monitor_.accounts().begin(), monitor_.accounts().end());
    return rules;
  }

  NodeFiles files_of(core::Member /*member*/) override { return {}; }

 private:
  // A wrapped library frees its memory there, and so shows what it has done to it.
  void report_destructor(core::Member member, const std::optional<std::string>& why) {
    if (!why) return;
    const core::Details report = nodes_.report_end(member, *why, "its destruction");
    run_.parts.recorder.on({.kind = core::Kind::violation, .node = member, .more = &report});
  }

  ComputerRun run_;
  CrashGuard guard_;
  RunMonitor monitor_;
  HostedRun nodes_;
};

}  // namespace

std::unique_ptr<Computers> make_hosted_nodes(const ComputerRun& run, const std::string& failures) {
  return std::make_unique<HostedNodes>(run, failures);
}

}  // namespace tools
