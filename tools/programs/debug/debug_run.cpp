#include "tools/programs/debug/debug_run.hpp"

#include <iostream>

#include "core/base/bad_input.hpp"
#include "core/group/names.hpp"
#include "sim/run/world/replay.hpp"
#include "sim/scenario/units.hpp"
#include "tools/base/flag_values.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/base/terminal.hpp"
#include "tools/programs/debug/debug_target.hpp"
#include "tools/programs/launch/test_programs.hpp"
#include "tools/runs/report/progress.hpp"

namespace tools {
namespace {

sim::Scenario with_programs(const sim::Scenario& scenario, const DebugOptions& options, const Breakpoint& point) {
  std::vector<sim::Scenario> one{scenario};
  attach_programs(one, options.tested, {.breakpoint = std::make_shared<Breakpoint>(point)});
  if (one.front().test->in_process)
    wrong_usage("debug shows threads, and a shared object has none; use `gdb --args bellwether run FILE`");
  return one.front();
}

core::Member chosen_node(const sim::Scenario& scenario, const std::string& name) {
  if (name.empty()) return core::kNobody;
  const core::Member node = core::member_named(scenario.group, name).value_or(core::kNobody);
  if (node == core::kNobody)
    wrong_usage("--node: there is no node " + name + "; name one, such as " + scenario.group.members.front().name);
  return node;
}

}  // namespace

int debug_run(const DebugOptions& options) try {
  sim::Scenario scenario = load_scenario(options.file, options.overrides);
  scenario.seed = options.seed.value_or(scenario.seed);
  if (!scenario.test)
    wrong_usage("debug shows the threads of programs and servers, and this scenario has none; use `explain`");
  if (options.at && options.record) wrong_usage("--at and --record both say where to stop; give one of them");
  if (options.at > scenario.duration)
    wrong_usage("--at: that is after the end of the run; its duration is " + sim::show(scenario.duration));
  std::ostream& out = options.command.empty() ? std::cout : std::cerr;
  RunProgress progress{scenario};
  Breakpoint point{.node = chosen_node(scenario, options.node),
                   .at = core::Instant{} + options.at.value_or(scenario.duration),
                   .unabridged = options.unabridged,
                   .command = options.command,
                   .print = [&](const std::string& text) {
                     progress.hide();
                     print_text(out, text);
                     out.flush();
                   }};
  catch_interrupts();
  if (!options.at) {
    DebugTarget target{scenario, options.record.value_or(kNoRecord)};
    target.find(with_programs(scenario, options, target.probe()), point);
  }
  sim::replay(with_programs(scenario, options, point), scenario.seed, std::array<core::RecordSink*, 1>{&progress});
  throw BadInput("bellwether: the run has ended before that moment; choose an earlier --at");
} catch (const DebugEnded& ended) {
  return ended.code;
}

}  // namespace tools
