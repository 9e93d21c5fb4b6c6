#include "tools/maelstrom/debug_run.hpp"

#include <iostream>

#include "core/base/bad_input.hpp"
#include "core/group/names.hpp"
#include "sim/check/names.hpp"
#include "sim/hunt/failure.hpp"
#include "sim/process/debug/breakpoint.hpp"
#include "sim/scenario/invariants.hpp"
#include "sim/scenario/units.hpp"
#include "tools/base/flag_values.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/base/terminal.hpp"
#include "tools/explain/explain.hpp"
#include "tools/maelstrom/test_programs.hpp"
#include "tools/report/progress.hpp"

namespace tools {
namespace {

struct FirstViolation {
  sim::Failure failure;
  core::Member node;   // kNobody: it is of no single one
  std::string line{};  // that has caused it; "": none has
  std::vector<std::string> goes_on{};
};

struct SeenEnough {};

// Finds the first violation that is not tolerated, and then throws SeenEnough. A forbidden line often begins the
// report of a crash, so it reads on for a moment.
class ViolationWatch final : public core::RecordSink {
 public:
  explicit ViolationWatch(const sim::Expect& expect) : expect_{expect} {}

  void on(const core::Record& record) override {
    if (found) return read_on(record);
    if (record.kind == core::Kind::violation) return on_violation(record);
    if (record.kind == core::Kind::log) line_ = record.more->text;
    last_ = {.at = record.at, .kind = record.kind, .node = record.node};
  }

  std::optional<FirstViolation> found;

 private:
  void on_violation(const core::Record& record) {
    const std::string& rule = record.more->text;
    if (std::ranges::count(expect_.tolerated, rule) > 0) return;
    const bool of_event = record.node == core::kNobody && last_.at == happened_at(record) &&
                          (last_.kind == core::Kind::role || last_.kind == core::Kind::deliver);
    FirstViolation first{{rule, happened_at(record), record.more->detail}, of_event ? last_.node : record.node};
    if (sim::failure_is(rule, sim::failure::kShownByLine) || of_event) first.line = line_;
    if (sim::failure_is(rule, sim::failure::kOfNoNode)) first.node = core::kNobody;
    found = first;
    if (rule != "never") throw SeenEnough{};
  }

  void read_on(const core::Record& record) {
    constexpr std::size_t kMostLines = 40;
    if (!found || record.at > found->failure.at + core::Duration::ms(50)) throw SeenEnough{};
    if (record.node != found->node) return;
    if (record.kind == core::Kind::log && found->goes_on.size() < kMostLines)
      found->goes_on.push_back(record.more->text);
    if (record.kind == core::Kind::violation && record.more->text == "server-ended") on_violation(record);
  }

  const sim::Expect& expect_;
  core::Record last_;
  std::string line_;
};

// An expectation fails at the end of the run, unless it is a leader that came too late.
std::optional<FirstViolation> first_failure(const sim::Scenario& scenario) {
  ViolationWatch watch{scenario.expect};
  RunProgress progress{scenario};
  const std::array<core::RecordSink*, 2> sinks{&watch, &progress};
  try {
    sim::Outcome outcome;
    std::optional<sim::Failure> failure = sim::try_out(scenario, scenario.seed, &outcome, sinks);
    if (watch.found || !failure) return watch.found;
    if (failure->signature == "expect leader_within") failure->at = leader_overdue_at(scenario, outcome);
    return FirstViolation{*failure, core::kNobody};
  } catch (const SeenEnough&) {
    return watch.found;
  }
}

sim::Scenario with_programs(const sim::Scenario& scenario, const DebugOptions& options, const TestOptions& test) {
  std::vector<sim::Scenario> one{scenario};
  attach_programs(one, options.tested, test);
  if (one.front().test->in_process)
    wrong_usage("debug shows threads, and a shared object has none; use `gdb --args bellwether run FILE`");
  return one.front();
}

void aim_at_failure(const sim::Scenario& scenario, Breakpoint& point) {
  point.at_crash = true;
  const std::optional<FirstViolation> found = first_failure(scenario);
  if (!found) return point.print("nothing fails, so the run stops at its end, or where a process crashes\n");
  const sim::Failure& failure = found->failure;
  point.print(failure.signature + " at " + sim::in_seconds(failure.at) + ": " +
              failure.detail.substr(0, failure.detail.find("; the end of ")) + "\n");
  point.at = failure.at;
  point.at_violation = failure.signature;
  if (point.node != core::kNobody && point.node != found->node) return;
  point.node = found->node;
  point.at_exit = failure.signature.ends_with("-ended");
  point.at_line = found->line;
  point.goes_on = found->goes_on;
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
  if (options.at > scenario.duration)
    wrong_usage("--at: that is after the end of the run; its duration is " + sim::show(scenario.duration));
  std::ostream& out = options.command.empty() ? std::cout : std::cerr;
  RunProgress progress{scenario};
  Breakpoint point{.node = chosen_node(scenario, options.node),
                   .at = core::Instant{} + options.at.value_or(scenario.duration),
                   .command = options.command,
                   .print = [&](const std::string& text) {
                     progress.hide();
                     print_text(out, text);
                     out.flush();
                   }};
  catch_interrupts();
  if (!options.at) aim_at_failure(with_programs(scenario, options, {}), point);
  sim::replay(with_programs(scenario, options, {.breakpoint = std::make_shared<Breakpoint>(point)}), scenario.seed,
              std::array<core::RecordSink*, 1>{&progress});
  throw BadInput("bellwether: the run has ended before that moment; choose an earlier --at");
} catch (const DebugEnded& ended) {
  return ended.code;
}

}  // namespace tools
