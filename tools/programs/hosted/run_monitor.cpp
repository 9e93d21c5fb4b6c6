#include "tools/programs/hosted/run_monitor.hpp"

#include <bellwether/monitor.hpp>
#include <filesystem>

#include "sim/base/text/excerpt.hpp"
#include "sim/judge/facts/run_facts.hpp"
#include "sim/judge/operations/wire.hpp"
#include "sim/judge/verdict/verdict.hpp"
#include "sim/run/record/recorder.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/monitor_rules.hpp"
#include "tools/programs/hosted/node_loader.hpp"

namespace tools {
namespace {

constexpr std::size_t kLongestRule = 50;  // characters
constexpr std::size_t kLongestDetail = 300;

// A slow disk holds up only the saves of save_later().
sim::FaultEffects troubles_of(const sim::Scenario& scenario) {
  using namespace sim::effect;
  return kPause | kCloseLinks | kDegradeLinks | (scenario.test->saves_later ? kDelaySyncs : 0);
}

// It also names files, and stands in scenarios.
std::string rule_called(const std::string& given, bool at_end) {
  std::string name = given.empty() ? "-" : cut(as_utf8(given), kLongestRule);
  for (char& sign : name)
    if (!sim::is_sign_of_monitor_rule(sign)) sign = '-';
  return std::string{at_end ? sim::kMonitorRuleAtEnd : sim::kMonitorRule} + name;
}

}  // namespace

// Nodes may have different programs. Each object that has a monitor supplies one, with its first node's arguments.
RunMonitor::RunMonitor(const ComputerRun& run, CrashGuard& guard)
    : run_{run}, up_since_(run.scenario.group.size(), core::Instant::never()) {
  if (!run.scenario.test->has_monitor) return;
  std::set<std::string> objects;
  for (const std::string& program : run.scenario.test->program) {
    const std::vector<std::string> words = sim::parse_command(program).value.value();
    const LoadedNode& loaded = load_node(words.front());
    if (loaded.monitor == nullptr || !objects.insert(words.front()).second) continue;
    Monitor& monitor = monitors_.emplace_back(*loaded.copies, run.seed, guard);
    monitor.file = std::filesystem::path{words.front()}.filename();
    monitor.judges_end = loaded.monitor->judges_end;
    for (const std::string& argument : std::span{words}.subspan(1))
      step(monitor, {HostedObject::Kind::argument, argument});
    for (const core::MemberInfo& member : run.scenario.group.members)
      step(monitor, {HostedObject::Kind::node, member.name});
  }
}

RunMonitor::~RunMonitor() {
  for (Monitor& monitor : monitors_) monitor.object.destroy();  // of a run that was cut short
}

void RunMonitor::on_start(core::Member node) {
  up_since_[node] = run_.parts.timeline.now();
  step_all({.kind = HostedObject::Kind::start, .peer = node});
}

void RunMonitor::on_crash(core::Member node) {
  up_since_[node] = core::Instant::never();
  step_all({.kind = HostedObject::Kind::crash, .peer = node});
}

void RunMonitor::on_fact(core::Member node, const std::string& type, const std::string& body) {
  core::Details line;
  line.text.reserve(sim::kReports.size() + type.size() + 1 + body.size());
  line.text.append(sim::kReports).append(type).append(" ").append(body);
  if (!is_utf8(body)) line.text = as_utf8(line.text);
  record(core::Kind::log, node, line);
  step_all({HostedObject::Kind::fact, body, type, node});
}

void RunMonitor::end_time(sim::Notes& notes) {
  for (Monitor& monitor : monitors_)
    if (!monitor.ended && monitor.judges_end) end(monitor, notes);
}

void RunMonitor::end(sim::Notes& notes) {
  for (Monitor& monitor : monitors_)
    if (!monitor.ended) end(monitor, notes);
}

void RunMonitor::end(Monitor& monitor, sim::Notes& notes) {
  step(monitor, {HostedObject::Kind::end, std::to_string(calm().ns)});
  monitor.ended = true;
  if (const std::optional<std::string> why = monitor.object.destroy())
    record(core::Kind::violation, 0, report_of_end(name_of(monitor), *why, "its destruction"));
  for (const HostedObject::Output& output : monitor.object.outputs())
    if (output.kind == HostedObject::Kind::breach) on_breach({HostedObject::Kind::end}, output);
  if (!monitor.has_required)
    notes.push_back(sim::untested(name_of(monitor) + ", which has required nothing; do the nodes call report()?"));
  else if (monitor.judges_end && !monitor.has_required_at_end)
    notes.push_back(sim::untested(name_of(monitor) + "'s on_end(), which has required nothing"));
}

void RunMonitor::step_all(const HostedObject::Item& input) {
  for (Monitor& monitor : monitors_) step(monitor, input);
}

void RunMonitor::step(Monitor& monitor, const HostedObject::Item& input) {
  if (monitor.ended) return;
  const std::optional<std::string> why = monitor.object.step(run_.parts.timeline.now(), input);
  for (const HostedObject::Output& output : monitor.object.outputs()) {
    if (output.kind == HostedObject::Kind::breach) on_breach(input, output);
    if (output.kind == HostedObject::Kind::rule) on_rule(monitor, output);
  }
  if (!why) return;
  monitor.ended = true;
  record(core::Kind::violation, static_cast<core::Member>(input.peer),
         report_of_end(name_of(monitor), *why, occasion_of(input)));
}

// Two versions of a node have the same rules.
void RunMonitor::on_rule(Monitor& monitor, const HostedObject::Output& rule) {
  const bool is_of_end = rule.peer != 0;
  monitor.has_required = true;
  monitor.has_required_at_end = monitor.has_required_at_end || is_of_end;
  const std::string name = rule_called(rule.name, is_of_end);
  auto account = std::ranges::find(accounts_, name, &sim::RuleAccount::name);
  if (account == accounts_.end()) account = accounts_.insert(account, {name});
  account->judged += std::stoull(rule.text);
}

std::string RunMonitor::name_of(const Monitor& monitor) const {
  return monitors_.size() == 1 ? "the monitor" : "the monitor of " + monitor.file;
}

void RunMonitor::on_breach(const HostedObject::Item& input, const HostedObject::Output& breach) {
  const std::string rule = rule_called(breach.name, input.kind == HostedObject::Kind::end);
  if (!broken_.insert(rule).second) return;
  const std::string detail =
      breach.text.empty() ? "it does not hold at " + occasion_of(input) : cut(as_utf8(breach.text), kLongestDetail);
  record(core::Kind::violation, static_cast<core::Member>(input.peer), {.text = rule, .detail = detail});
}

void RunMonitor::record(core::Kind kind, core::Member node, const core::Details& details) {
  run_.parts.recorder.on({.kind = kind, .node = node, .more = &details});
}

std::string RunMonitor::occasion_of(const HostedObject::Item& input) const {
  if (input.kind == HostedObject::Kind::end) return "the end of the run";
  const std::string& name = run_.scenario.group.members[static_cast<core::Member>(input.peer)].name;
  if (input.kind == HostedObject::Kind::start) return "the start of " + name;
  if (input.kind == HostedObject::Kind::crash) return "the crash of " + name;
  return "the fact " + input.name.copy() + " " + cut(as_utf8(input.text.copy()), kLongestDetail) + " of " + name;
}

core::Duration RunMonitor::calm() const {
  core::Instant since = std::ranges::max(up_since_);
  for (core::Member node = 0; node < up_since_.size(); ++node)
    since = std::max(since, run_.parts.recorder.facts().faults.last_trouble(node, troubles_of(run_.scenario)).to);
  const core::Instant now = run_.parts.timeline.now();
  return now - std::min(since, now);
}

}  // namespace tools
