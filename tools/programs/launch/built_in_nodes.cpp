#include "tools/programs/launch/built_in_nodes.hpp"

#include <algorithm>

#include "core/group/settings.hpp"
#include "sim/programs/clients/built_in_server.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/parts.hpp"
#include "sim/scenario/program_leaders.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {
namespace {

class BuiltInNodes final : public Computers {
 public:
  explicit BuiltInNodes(const ComputerRun& run) : seed_{run.seed} {
    const sim::Scenario& scenario = run.scenario;
    for (core::Member member = 0; member < scenario.group.size(); ++member) {
      const auto own = scenario.own_settings.find(member);
      core::Config& config = configs_.emplace_back(own == scenario.own_settings.end() ? scenario.group : own->second);
      config.apps.of<core::KeyValuePlan>().on = true;
      config.snapshot_every = core::kCounterLimit;
      core::seal(config);
    }
  }

  std::unique_ptr<sim::Actor> start(const sim::NodeStart& start) override {
    const core::Rng rng = core::Rng::stream(seed_, core::Purpose::node, {start.member, start.incarnation});
    return std::make_unique<BuiltInServer>(configs_[start.member], start.member, start.disk.synced(), rng);
  }
  NodeFiles files_of(core::Member /*member*/) override { return {}; }

 private:
  std::uint64_t seed_;
  std::vector<core::Config> configs_;  // by member
};

// The types of message that the file names.
sim::Words types_in(const sim::Scenario& scenario) {
  sim::Words types;
  const auto add = [&](const sim::LinkPatch& patch) { std::ranges::copy(patch.types, std::back_inserter(types)); };
  for (const sim::LinkOverride& link : scenario.links) add(link.patch);
  for (const sim::Fault& fault : scenario.faults) {
    if (const sim::LinkPatch* const patch = patch_of(fault.action)) add(*patch);
    if (const auto* when = std::get_if<sim::When>(&fault.trigger); when != nullptr && is_about_message(when->kind))
      types.push_back(when->type);
  }
  for (const sim::Expect::Counts* counts : {&scenario.expect.at_least, &scenario.expect.at_most})
    for (const sim::Expect::Count& count : *counts) types.push_back(count.type);
  for (const auto& [type, most] : scenario.expect.sent_at_most) types.push_back(type);
  std::erase(types, "");
  return types;
}

}  // namespace

void fit_to_built_in_nodes(sim::Scenario& scenario) {
  sim::TestLoad& test = *scenario.test;
  const std::string built_in = "the built-in nodes ";
  if (scenario.servers) throw BadInput(built_in + "take the place of a program, and this file has servers");
  if (test.program.size() > 1) throw BadInput(built_in + "cannot form a group with programs; name one for all nodes");
  if (test.test != "total-order" && test.test != "lin-kv")
    throw BadInput(built_in + "play the tests total-order and lin-kv, " +
                   (test.test.empty() ? "and this file has none" : "not " + test.test));
  if (!scenario.messages.empty())
    throw BadInput(built_in + "do not send the messages of a program; leave out `messages`");
  const sim::Words known = sim::built_in_message_types();
  for (const std::string& type : types_in(scenario))
    if (std::ranges::count(known, type) == 0)
      throw BadInput(built_in + "send no message of the type " + sim::quoted(type) + sim::hint(type, known));
  if (scenario.expect.suspected_within || scenario.expect.false_suspicions)
    throw BadInput(built_in + "tell no suspicions in the place of a program; leave out that expectation");
  test.is_built_in = true;
  scenario.observe = {};
  scenario.observe.leader = "^I lead$";
  scenario.observe.follower = "^I step down$";
  scenario.observe.implied_roles = true;
}

std::unique_ptr<Computers> make_built_in_nodes(const ComputerRun& run) {
  return std::make_unique<BuiltInNodes>(run);
}

}  // namespace tools
