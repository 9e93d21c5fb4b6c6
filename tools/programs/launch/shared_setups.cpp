#include "tools/programs/launch/shared_setups.hpp"

#include "core/base/bad_input.hpp"
#include "sim/run/world/replay.hpp"
#include "sim/scenario/json/scenario_json.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/scenario/test_scenario.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/run_folder.hpp"
#include "tools/programs/launch/no_clients.hpp"

namespace tools {
namespace {

struct KeptSetup {
  core::Member node = 0;
  RunFolder folder{"programs"};
  std::optional<SetupResult> result;
};

class SetupPrograms final : public sim::Programs {
 public:
  SetupPrograms(const sim::Scenario& scenario, std::uint64_t seed, const sim::RunParts& parts, KeptSetup& kept)
      : kept_{kept},
        computers_{make_computers({scenario, seed, parts, std::filesystem::canonical(kept.folder.path()), output_})} {
    output_.on_step = [] {
      if (interrupted()) throw CutShort{};
    };
  }

  std::unique_ptr<sim::Actor> start(const sim::NodeStart& start) override { return computers_->start(start); }
  sim::Outside& outside() override { return no_clients_; }
  sim::Hardware& hardware() override { return *computers_; }
  [[nodiscard]] bool done() const override {
    return computers_->ready_at() != core::Instant::never() || computers_->has_used_network(kept_.node);
  }
  void end() override {}
  sim::ProgramReport report() override {
    kept_.result = computers_->setup_result(kept_.node);
    return {};
  }

 private:
  KeptSetup& kept_;
  NoClients no_clients_;
  ProgramOutput output_;
  std::unique_ptr<Computers> computers_;
};

class SetupLauncher final : public sim::ProgramLauncher {
 public:
  explicit SetupLauncher(KeptSetup& kept) : kept_{kept} {}
  [[nodiscard]] std::unique_ptr<sim::Programs> begin(const sim::Scenario& scenario, std::uint64_t seed,
                                                     const sim::RunParts& run) const override {
    return std::make_unique<SetupPrograms>(scenario, seed, run, kept_);
  }

 private:
  KeptSetup& kept_;
};

sim::Scenario only_setup_of(core::Member node, const sim::Scenario& scenario) {
  sim::TestLoad load;
  load.test.clear();
  load.date = scenario.test->date;
  sim::Servers servers;
  servers.here = scenario.servers->here;
  servers.shared_localhost = scenario.servers->shared_localhost;
  servers.nodes.resize(scenario.group.size());
  servers.nodes[node] = scenario.servers->nodes[node];
  servers.nodes[node].commands.clear();
  servers.nodes[node].after.clear();

  sim::Scenario alone = sim::test_scenario(scenario.group.members, load);
  alone.seed = core::mix64(scenario.test->program_seed);  // with the seed of a run, its servers would draw the same
  alone.duration = core::Duration::s(60);
  alone.servers = std::make_shared<const sim::Servers>(std::move(servers));
  core::seal(alone.group);
  return alone;
}

std::shared_ptr<const SetupResult> run_setup(core::Member node, sim::Scenario alone) {
  const auto kept = std::make_shared<KeptSetup>();
  kept->node = node;
  alone.test->launcher = std::make_shared<SetupLauncher>(*kept);
  try {
    sim::replay(alone, alone.seed, {}, nullptr, {.ends_at_rest_from = core::Duration::ms(100)});
  } catch (const BadInput&) {
    return nullptr;  // it may need the others; if not, the run itself reports its failure
  }
  if (!kept->result) return nullptr;
  return {kept, &*kept->result};
}

core::Instant earliest_strike(const sim::Fault& fault) {
  if (const auto* at = std::get_if<sim::At>(&fault.trigger)) return core::Instant{} + at->at;
  if (const auto* every = std::get_if<sim::Every>(&fault.trigger)) return core::Instant{} + every->from;
  return core::Instant{} + std::get<sim::When>(fault.trigger).after.value_or(core::Duration{});
}

}  // namespace

SetupResults SharedSetups::results_for(const sim::Scenario& scenario) {
  SetupResults found;
  if (!scenario.servers || scenario.test->program_seed == 0) return found;
  for (core::Member node = 0; node < scenario.group.size(); ++node) {
    const sim::ServerSetup& own = scenario.servers->nodes[node];
    const bool waits = std::ranges::count(own.after, scenario.group.members[node].name) < std::ssize(own.after);
    if (own.setup.empty() || waits) continue;
    const sim::Scenario alone = only_setup_of(node, scenario);
    const std::string key = scenario_json(alone).dump_lossy();
    const auto result = results_.find(key, [&] { return run_setup(node, alone); });
    const auto comes_later = [&](const sim::Fault& fault) { return earliest_strike(fault) > result->end; };
    if (result && std::ranges::all_of(scenario.faults, comes_later)) found.emplace(node, result);
  }
  return found;
}

}  // namespace tools
