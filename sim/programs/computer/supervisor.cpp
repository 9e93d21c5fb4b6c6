#include "sim/programs/computer/supervisor.hpp"

#include <algorithm>

#include "core/base/bad_input.hpp"
#include "sim/programs/actor/program_actor.hpp"
#include "sim/programs/computer/end_report.hpp"
#include "sim/scenario/late_faults.hpp"
#include "sim/scenario/rules.hpp"

namespace tools::program {

Supervisor::~Supervisor() {
  if (terminates_ && any_runs())
    node_.site.notes.insert({node_.computer.name() + " had not ended after SIGTERM, and was killed at " +
                             sim::in_seconds(node_.site.now())});
}

bool Supervisor::any_runs() const {
  return std::ranges::any_of(servers_, [](const Server& server) { return server.process != nullptr; });
}

// --- Starts.

void Supervisor::start(core::Instant now, core::Effects& out) {
  const SetupResult* const shared = node_.site.setup_at_start(node_.self);
  if (shared == nullptr) return plan_next_start(now);
  node_.log({std::string{kSupervisorNotice} + "setup has run beforehand, because of program_seed"}, out);
  setups_done_ = node_.computer.plan().setup.size();
  next_start_ = now + (shared->end - core::Instant{});
}

// Programs that start in the same instant have the same timers, and often the same seed.
void Supervisor::plan_next_start(core::Instant now) {
  core::Duration delay = core::Duration::us(5'000 + static_cast<std::int64_t>(node_.random.below(20'000)));
  if (const RealKernel* kernel = node_.site.run.kernel) delay = kernel->on_timeline(delay);
  const bool done =
      servers_.size() == node_.computer.plan().servers.size() && !node_.computer.directory().needs_setup();
  next_start_ = done ? core::Instant::never() : now + delay;
  if (done) node_.site.readiness.on_servers_started(node_.site.now(), node_.self);
}

core::Instant Supervisor::next_timer() const {
  if (terminates_) return core::Instant::never();
  core::Instant next = next_start_;
  for (const Server& server : servers_) next = std::min(next, server.restart_at);
  return next;
}

void Supervisor::give_input(const std::string& line, bool at_each_start) {
  (at_each_start ? node_.site.first_input[node_.self] : input_).push_back(line);
}

Supervisor::Server Supervisor::start_server(std::size_t index, core::Instant now) {
  Server server{node_.start(node_.computer.plan().servers[index], now), node_.site.now()};
  if (index == 0)
    for (const std::string& line : node_.site.first_input[node_.self]) server.process->write_line(line);
  return server;
}

void Supervisor::start_next(core::Instant now) {
  const ServerPlan& plan = node_.computer.plan();
  if (!node_.site.readiness.may_begin(node_.self)) return plan_next_start(now);
  if (node_.computer.directory().needs_setup()) {
    if (setups_done_ == plan.setup.size()) return continue_after_setup(now);
    setup_ = node_.start(plan.setup[setups_done_], now);
    next_start_ = core::Instant::never();
    return;
  }
  servers_.push_back(start_server(servers_.size(), now));
  plan_next_start(now);
}

void Supervisor::start_due(core::Instant now) {
  if (terminates_) return;
  if (next_start_ <= now) start_next(now);
  for (std::size_t i = 0; i < servers_.size(); ++i)
    if (servers_[i].restart_at <= now) servers_[i] = start_server(i, now);
  if (servers_.empty() || !servers_.front().process) return;
  for (std::string& line : std::exchange(input_, {})) servers_.front().process->write_line(std::move(line));
}

// --- Ends.

void Supervisor::terminate() {
  terminates_ = true;
  for (const Server& server : servers_)
    if (server.process) server.process->terminate();
}

void Supervisor::after_run(core::Instant now, core::Effects& out) {
  if (node_.read_log_files(out) && !servers_.empty()) servers_.front().observed = true;
  if (setup_) node_.log(setup_->take_printed(), out);
  if (const auto end = setup_ ? setup_->ended() : std::nullopt) on_setup_end(now, *end, out);
  for (std::size_t i = 0; i < servers_.size(); ++i) {
    NodeProcess* const process = servers_[i].process.get();
    if (process == nullptr || !process->has_run()) continue;
    servers_[i].observed |= node_.log(node_.take_printed(*process, out), out);
    if (process->has_unfinished_line() && process->waits_for_input()) node_.log(process->take_all_printed(), out);
    if (const auto end = process->ended(); end && !node_.site.run.output.stopped) on_server_end(now, i, *end, out);
  }
  if (terminates_ && !any_runs()) out.fact({.kind = core::Kind::crash, .node = node_.self});
}

void Supervisor::on_setup_end(core::Instant now, const NodeProcess::End& end, core::Effects& out) {
  const std::vector<ServerPlan::Command>& commands = node_.computer.plan().setup;
  const sim::Scenario& scenario = node_.site.run.scenario;
  setup_.reset();
  if (end.code != 0 || end.signal != 0) {
    const EndReport report = report_end(node_, commands[setups_done_], end);
    const std::string what = "setup: " + report.summary + report.output;
    if (node_.site.now() < core::Instant{} + first_trouble(scenario)) throw BadInput(scenario.file + ": " + what);
    return stop_node(node_.self, "setup-failed", what, out);
  }
  ++setups_done_;
  continue_after_setup(now);
}

void Supervisor::continue_after_setup(core::Instant now) {
  if (setups_done_ == node_.computer.plan().setup.size()) {
    node_.computer.directory().end_setup();
    if (RealKernel* kernel = node_.site.run.kernel) kernel->sync(node_.self);
  }
  plan_next_start(now);
}

// The node goes down with its last server, and with one on which its state depends.
void Supervisor::on_server_end(core::Instant now, std::size_t index, const NodeProcess::End& end, core::Effects& out) {
  Server& server = servers_[index];
  server.process.reset();
  if (terminates_ && !is_crash_signal(end.signal)) return;
  const std::optional<core::Duration> delay = node_.site.run.scenario.servers->restart_after;
  const EndReport report = report_end(node_, node_.computer.plan().servers[index], end);
  const bool succeeded = end.signal == 0 && end.code == 0;
  if (delay) {
    node_.log({kSupervisorNotice + report.summary}, out);
    node_.site.run.output.warn("a server was started again; " + report.summary);
    server.restart_at = now + *delay;
    const bool is_periodic_job = succeeded && node_.computer.plan().servers.size() > 1;
    const core::Instant at = node_.site.now();
    if (!is_periodic_job)
      node_.site.crash_loops.on_server_end(node_.self, index,
                                           {at, at - server.started, report.summary + report.output, report.signature});
  } else {
    const char* const advice =
        succeeded ? " (a server must stay in the foreground; for other commands use `setup` or `run`)" : "";
    out.fact({.kind = core::Kind::violation, .node = node_.self},
             core::Details{.text = "server-ended",
                           .detail = report.summary + advice + report.output,
                           .fact = succeeded ? sim::kRegularEnd : report.signature});
  }
  const bool was_last = !any_runs() && next_start_ == core::Instant::never();
  if (was_last || server.observed || (index == 0 && !succeeded && !delay))
    out.fact({.kind = core::Kind::crash, .node = node_.self});
}

void Supervisor::end(core::Effects& out) {
  const auto is_input = [](const sim::Fault& fault) { return std::holds_alternative<sim::InputLine>(fault.action); };
  for (const Server& server : servers_) {
    if (!server.process) continue;
    node_.log(server.process->take_all_printed(), out);
    if (server.process->waits_for_input() && std::ranges::none_of(node_.site.run.scenario.faults, is_input))
      node_.site.notes.insert(sim::untested(
          "a server waits for stdin; to type a line, add the fault `{at: 0s, input: {node: all, line: TEXT}}`"));
  }
}

}  // namespace tools::program
