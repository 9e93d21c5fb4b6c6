#include "sim/process/computer/server_actor.hpp"

#include "core/base/bad_input.hpp"
#include "sim/process/computer/terminal_text.hpp"
#include "sim/text/excerpt.hpp"

namespace tools::program {

ServerActor::~ServerActor() {
  if (first_ != nullptr) computer_.set_next_id(first_->next_id());
}

void ServerActor::run_adapter(core::Instant now, core::Effects& out, const auto& step) {
  computer_.settle();
  step(*adapter_);
  after_run(now, out);
}

void ServerActor::start(core::Instant now, core::Effects& out) {
  plan_next_start(now);
  if (computer_.plan().adapter.empty()) return;
  adapter_.emplace(site_.run.scenario.group, self_, computer_.options_for(computer_.plan().adapter, random_.next()),
                   site_.run.output);
  adapter_->set_wall_clock(wall_clock_ahead_);
  run_adapter(now, out, [&](ProgramActor& adapter) { adapter.start(now, out); });
  first_ = &adapter_->process();
}

// Programs that start in the same instant have the same timers, and often the same seed.
void ServerActor::plan_next_start(core::Instant now) {
  const core::Duration delay = core::Duration::us(5'000 + static_cast<std::int64_t>(random_.below(20'000)));
  next_start_ = servers_.size() < computer_.plan().servers.size() ? now + delay : core::Instant::never();
}

void ServerActor::start_in(std::deque<VirtualProcess>& list, const ServerPlan::Command& command,
                           core::Instant now) try {
  ProgramOptions options = computer_.options_for(command, random_.next());
  options.started = now;
  options.on_terminal = true;
  options.beside = first_;
  VirtualProcess& process = list.emplace_back(options);
  process.set_wall_clock(wall_clock_ahead_);
  if (first_ == nullptr) first_ = &process;
} catch (const ProgramError& error) {
  throw BadInput("bellwether: " + computer_.name() + ": " + error.what());
}

// All nodes that run are told, and the first of the others does it.
void ServerActor::remove(core::Instant now, core::Member member, core::Effects& /*out*/) {
  if (member == self_) return;
  core::Instant& begun = site_.removals.try_emplace(member, core::Instant::never()).first->second;
  if (std::exchange(begun, site_.run.parts.timeline.now()) == site_.run.parts.timeline.now()) return;
  start_in(commands_, server_plan(site_.run.scenario, member).removal, now);
}

void ServerActor::on_message(core::Instant now, const core::Message& message, core::Effects& out) {
  run_adapter(now, out, [&](ProgramActor& adapter) { adapter.on_message(now, message, out); });
}

void ServerActor::on_device(core::Instant now, std::string_view report, core::Effects& out) {
  run_adapter(now, out, [&](ProgramActor& adapter) { adapter.on_device(now, report, out); });
}

void ServerActor::on_timers(core::Instant now, core::Effects& out) {
  if (site_.run.output.on_step) site_.run.output.on_step();
  if (site_.run.output.stopped) return out.fact({.kind = core::Kind::crash, .node = self_});
  if (site_.lan.floods(self_))
    return report_flood(
        computer_.name() + " had sent 100000 packets within a second; does it send in a loop, or answer answers?", out);
  if (next_start_ <= now) start_in(servers_, computer_.plan().servers[servers_.size()], now), plan_next_start(now);
  if (first_ == nullptr) return;
  computer_.settle();
  first_->run_machine(now);
  after_run(now, out);
  if (adapter_ && adapter_->has_work(now))
    run_adapter(now, out, [&](ProgramActor& adapter) { adapter.on_timers(now, out); });
}

core::Instant ServerActor::next_timer() const {
  if (first_ == nullptr) return next_start_;
  return std::min(next_start_, adapter_ ? adapter_->next_timer() : first_->next_wakeup());
}

void ServerActor::set_wall_clock(core::Duration ahead) {
  wall_clock_ahead_ = ahead;
  if (first_ != nullptr) first_->set_wall_clock(ahead);
}

void ServerActor::take_output(VirtualProcess& process, core::Instant now, core::Effects& out) {
  constexpr std::size_t kEachLine = 100;  // bytes that it takes to keep one
  for (const std::string& printed : process.take_printed()) {
    site_.printed += printed.size() + kEachLine;
    if (site_.printed > kMostOutput)
      return report_flood(computer_.name() + " and the others had printed 64 MB; lower their log level", out);
    std::string line = plain_text(printed);
    out.fact({.kind = core::Kind::log, .node = self_}, core::Details{.text = line});
    site_.observer.on_line(site_.run.parts.timeline.now(), self_, line, out);
    site_.run.output.advise_on(line);
    site_.run.output.log.push_back({self_, now, std::move(line)});
  }
}

void ServerActor::after_run(core::Instant now, core::Effects& out) {
  for (VirtualProcess& command : commands_) take_output(command, now, out);
  for (std::size_t i = 0; i < servers_.size(); ++i) {
    if (!servers_[i].has_run()) continue;
    take_output(servers_[i], now, out);
    if (servers_[i].ended() && !site_.run.output.stopped) report_end(i, out);
  }
  computer_.sockets().bells().close_unused();
  computer_.settle();
}

void ServerActor::report_end(std::size_t index, core::Effects& out) const {
  const VirtualProcess::End end = *servers_[index].ended();
  const std::string program = std::filesystem::path{computer_.plan().servers[index].front()}.filename();
  std::string detail = program + " on " + computer_.name() + " " + way_of(end) + " at " +
                       sim::in_seconds(site_.run.parts.timeline.now());
  if (end.signal == 0 && end.code == 0) detail += " (a server must stay in the foreground)";
  for (const std::string& call : end.refused)
    detail += (&call == end.refused.data() ? "; the simulator had refused it " : ", ") + call + "()";
  const std::vector<std::string> lines = site_.run.output.last_words(self_);
  detail += lines.empty() ? "; it printed nothing" : "; the end of the node's output:";
  for (const std::string& line : lines) detail += "\n  " + cut(line, 300);
  stop_node(self_, "server-ended", detail, out);
}

void ServerActor::report_flood(const std::string& what, core::Effects& out) {
  site_.run.output.stopped = true;
  stop_node(self_, "output-flood",
            "all nodes were stopped at " + sim::in_seconds(site_.run.parts.timeline.now()) + ", since " + what, out);
}

}  // namespace tools::program
