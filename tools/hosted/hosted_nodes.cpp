#include "tools/hosted/hosted_nodes.hpp"

#include <set>

#include "sim/process/computer/program_computers.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/write/scenario_yaml.hpp"
#include "sim/text/group_text.hpp"
#include "tools/hosted/hosted_actor.hpp"
#include "tools/hosted/node_loader.hpp"

namespace tools {
namespace {

FatalReport fatal_report_of(const ComputerRun& run, const std::string& folder) {
  sim::Scenario scenario = run.scenario;
  scenario.seed = run.seed;
  const std::string seed = std::to_string(run.seed);
  const std::string path = (folder.empty() ? run.directory.native() : folder) + "/program-ended-seed-" + seed + ".yaml";
  return {path, scenario_yaml(scenario, "A node has ended the simulator's process in this run."),
          ", with seed " + seed + ". The scenario is saved as " + path +
              ".\nTo shrink and explain this, build the node as a program, without -shared.\n"};
}

// A save is durable at once, so a power loss has nothing to lose or tear.
std::vector<std::string> without_effect(const sim::Scenario& scenario) {
  using namespace sim::effect;
  std::set<std::string> names;
  for (const sim::Fault& fault : scenario.faults) {
    const sim::FaultType& type = type_of(fault.action);
    if (type.has(kDisk | kDamage) && type.search != sim::FaultKind::corrupt) names.emplace(type.name());
  }
  if (scenario.disk_latency) names.emplace("disk.latency");
  if (scenario.test->threads != sim::ThreadSwitches{}) names.emplace("threads");
  if (!scenario.test->date.empty()) names.emplace("date");
  return {names.begin(), names.end()};
}

class HostedNodes final : public ProgramComputers {
 public:
  HostedNodes(ComputerRun run, const std::string& failures)
      : ProgramComputers{run},
        run_{std::move(run)},
        guard_{fatal_report_of(run_, failures)},
        saved_(run_.scenario.group.size()) {}

  std::unique_ptr<sim::Actor> start(const sim::NodeStart& start) override {
    if (start.forgot) saved_[start.member].clear();
    return std::make_unique<HostedActor>(run_, start, saved_[start.member], guard_);
  }

  std::vector<std::string> end() override {
    std::vector<std::string> notes = ProgramComputers::end();
    if (const std::vector<std::string> names = without_effect(run_.scenario); !names.empty())
      notes.push_back(sim::untested(list_text(names) +
                                    ", since a shared object has no files, threads or date; build it as a program"));
    if (globals_have_changed())
      run_.output.warn(
          "a node has written to a global or static variable, which all nodes and runs share; unless it is a constant, "
          "results may not be repeatable. Make it a member, or build the node as a program");
    return notes;
  }

  NodeFiles files_of(core::Member /*member*/) override { return {}; }

 private:
  ComputerRun run_;
  CrashGuard guard_;
  std::vector<SavedValues> saved_;
};

}  // namespace

std::unique_ptr<Computers> make_hosted_nodes(const ComputerRun& run, const std::string& failures) {
  return std::make_unique<HostedNodes>(run, failures);
}

}  // namespace tools
