#include "sim/programs/computer/server_actor.hpp"

namespace tools::program {

ServerActor::ServerActor(Site& site, Computer& computer, core::Member self, core::Rng random)
    : site_{site}, node_{site, computer, self, random} {
  site.running[self] = this;
}

ServerActor::~ServerActor() {
  site_.running.erase(node_.self);
  if (!adapter_ && site_.run.output.on_end) site_.run.output.on_end(node_.self);
}

void ServerActor::run_adapter(core::Instant now, core::Effects& out, const auto& step) {
  node_.computer.settle();
  step(*adapter_);
  after_run(now, out);
}

void ServerActor::start(core::Instant now, core::Effects& out) {
  supervisor_.start(now, out);
  const ServerPlan::Command& command = node_.computer.plan().adapter;
  if (command.empty()) return;
  adapter_ = std::make_shared<ProgramActor>(site_.run.scenario.group, node_.self, node_.options_for(command),
                                            site_.run.output);
  adapter_->set_wall_clock(node_.wall_clock());
  run_adapter(now, out, [&](ProgramActor& adapter) { adapter.start(now, out); });
  node_.adopt({adapter_, &adapter_->process()});
}

// All nodes that run are told, and the first of the others does it.
void ServerActor::remove(core::Instant now, core::Member member, core::Effects& /*out*/) {
  if (member == node_.self) return;
  core::Instant& begun = site_.removals.try_emplace(member, core::Instant::never()).first->second;
  if (std::exchange(begun, site_.now()) == site_.now()) return;
  commands_.start(now, {{}, site_.run.scenario.servers->removal}, member);
}

void ServerActor::operate(core::Instant now, std::uint32_t fault, core::Effects& out) {
  const sim::Action& action = site_.run.scenario.faults[fault].action;
  if (const auto* run = std::get_if<sim::RunCommand>(&action))
    commands_.start(now, *run, node_.self);
  else if (const auto* input = std::get_if<sim::InputLine>(&action))
    supervisor_.give_input(
        site_.observer.on_input(node_.self, expanded_for(site_.run.scenario, node_.self, input->line), out),
        site_.now() == core::Instant{} && !is_typed_event(action));
  else
    supervisor_.terminate();
  on_timers(now, out);
}

void ServerActor::on_message(core::Instant now, const core::Message& message, core::Effects& out) {
  run_adapter(now, out, [&](ProgramActor& adapter) { adapter.on_message(now, message, out); });
}

void ServerActor::on_device(core::Instant now, std::string_view report, core::Effects& out) {
  if (!adapter_) return command_adapter_.on_request(now, report, out);
  run_adapter(now, out, [&](ProgramActor& adapter) { adapter.on_device(now, report, out); });
}

void ServerActor::on_timers(core::Instant now, core::Effects& out) {
  if (site_.run.output.on_step) site_.run.output.on_step();
  if (site_.run.output.stopped) return out.fact({.kind = core::Kind::crash, .node = node_.self});
  if (site_.lan.floods(node_.self))
    return node_.report_flood(
        node_.computer.name() + " had sent 100000 packets within a second; does it send in a loop, or answer answers?",
        out);
  supervisor_.start_due(now);
  node_.run(now);
  after_run(now, out);
  if (adapter_ && adapter_->has_work(now))
    run_adapter(now, out, [&](ProgramActor& adapter) { adapter.on_timers(now, out); });
}

core::Instant ServerActor::next_timer() const {
  return std::min({supervisor_.next_timer(), command_adapter_.next_timer(),
                   adapter_ ? adapter_->next_timer() : node_.next_wakeup()});
}

void ServerActor::after_run(core::Instant now, core::Effects& out) {
  commands_.after_run(out);
  command_adapter_.after_run(now, out);
  supervisor_.after_run(now, out);
  node_.computer.sockets().bells().close_unused();
  node_.computer.settle();
}

void ServerActor::end(core::Effects& out) {
  commands_.end(out);
  supervisor_.end(out);
}

}  // namespace tools::program
