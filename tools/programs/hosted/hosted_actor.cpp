#include "tools/programs/hosted/hosted_actor.hpp"

#include <sstream>

#include "sim/base/text/excerpt.hpp"
#include "sim/judge/operations/wire.hpp"
#include "sim/kernel/tracee/virtual_clock.hpp"
#include "sim/programs/actor/program_actor.hpp"
#include "sim/run/record/timeline.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/scenario/start_date.hpp"
#include "tools/programs/hosted/node_loader.hpp"

namespace tools {
namespace {

std::vector<std::string> command_of(const sim::TestLoad& test, core::Member node) {
  return sim::parse_command(test.program[test.program.size() > 1 ? node : 0]).value.value();
}

std::string text_of(const bellwether::abi::Item& input) {
  if (input.kind == bellwether::abi::Kind::durable) return "the end of a save of " + as_utf8(input.name.copy());
  return input.kind == bellwether::abi::Kind::timer ? "a timer" : cut(input.text.copy(), 300);
}

std::uint64_t seed_of(const ComputerRun& run, const sim::NodeStart& start) {
  const std::uint64_t shared = run.scenario.test->program_seed;
  return random_for(shared != 0 ? shared : run.seed, start).next();
}

}  // namespace

core::Details HostedRun::report_end(core::Member node, const std::string& why, const std::string& occasion) {
  const std::vector<core::MemberInfo>& members = run.scenario.group.members;
  core::Details report = report_of_end(members[node].name, why, occasion);
  if (const auto [first, is_new] = first_to_end.try_emplace(why, node); !is_new)
    report.detail = members[node].name + " has ended as " + members[first->second].name + " did before";
  return report;
}

HostedActor::HostedActor(HostedRun& shared, const sim::NodeStart& start)
    : shared_{shared},
      run_{shared.run},
      self_{start.member},
      own_{shared.nodes[self_]},
      command_{command_of(*run_.scenario.test, self_)},
      node_{*load_node(command_.front()).copies, HostedObject::Role::node, seed_of(run_, start), shared.guard} {
  own_.object = &node_;
  own_.saves.on_start(start);
}

HostedActor::~HostedActor() {
  own_.failed_destructor = node_.destroy();
  own_.object = nullptr;
  own_.has_timer = false;
  run_.output.on_end(self_);
}

void HostedActor::set_wall_clock(core::Duration ahead) {
  node_.set_date_ahead(sim::start_date(run_.scenario).value_or(program::VirtualClock::kRealtimeStart) + ahead);
}

void HostedActor::start(core::Instant now, core::Effects& out) {
  shared_.monitor.on_start(self_);
  for (const std::string& argument : std::span{command_}.subspan(1)) step(now, {Kind::argument, argument}, out);
  for (const auto& [key, value] : own_.saves.durable()) step(now, {Kind::saved, value, key}, out);
}

void HostedActor::on_message(core::Instant now, const core::Message& message, core::Effects& out) {
  const auto& own = std::get<core::ProgramMessage>(message.body);
  step(now, {Kind::message, own.body, own.type, message.from}, out);
}

void HostedActor::on_device(core::Instant now, std::string_view line, core::Effects& out) {
  step(now, {Kind::line, line}, out);
}

core::Instant HostedActor::next_timer() const {
  return own_.saves.has_ended_one() && !ended_ ? core::Instant{} : std::min(next_timer_, own_due_);
}

void HostedActor::on_timers(core::Instant now, core::Effects& out) {
  while (own_.saves.has_ended_one() && !ended_) {
    const std::string key = own_.saves.take_ended();
    record_call("sync", key, out);
    step(now, {Kind::durable, {}, key}, out);
  }
  if (next_timer_ <= now) step(now, {Kind::timer}, out);
  if (own_due_ > now) return;
  own_due_ = core::Instant::never();
  for (const Output& own : std::exchange(own_messages_, {})) step(now, {Kind::message, own.text, own.name, self_}, out);
}

void HostedActor::step(core::Instant now, const Item& input, core::Effects& out) {
  if (ended_) return;
  ProgramOutput& all = run_.output;
  all.on_step();
  ended_ = all.stopped;
  if (ended_) return out.fact({.kind = core::Kind::crash, .node = self_});
  const std::optional<std::string> end = call_handler(now, input);
  for (Output& output : node_.outputs())
    if (!end || output.kind == Kind::log || output.kind == Kind::fact) carry_out(now, std::move(output), out);
  own_.has_timer = next_timer() != core::Instant::never() || own_.saves.has_pending();
  if (input.kind == Kind::timer || input.kind == Kind::message || input.kind == Kind::durable)
    shared_.last_active = run_.parts.timeline.now();
  ended_ = end || all.is_storm(now);
  if (end) return report_end(*end, input, out);
  if (ended_) stop_node(self_, "message-storm", name_of(self_) + " " + stop_storm(now, text_of(input), all), out);
}

std::optional<std::string> HostedActor::call_handler(core::Instant now, const Item& input) {
  if (std::optional<std::string> why = node_.step(now, input)) return why;
  // A timer that is due already comes a little later, or one that sets itself could stop the time.
  const bool is_held = node_.next_timer() <= now && input.kind == Kind::timer;
  next_timer_ = std::clamp(node_.next_timer(), is_held ? now + kToItself : now, core::Instant::never());
  for (const Output& output : node_.outputs()) {
    if (output.kind == Kind::message && !is_utf8(output.text))
      return "has sent a string that is not UTF-8 in " + output.name + "; use a std::vector for bytes";
    if (output.kind == Kind::line && !is_utf8(output.text))
      return "has delivered or answered with a string that is not UTF-8; write bytes as digits";
  }
  return std::nullopt;
}

void HostedActor::carry_out(core::Instant now, Output output, core::Effects& out) {
  if (output.kind == Kind::saved) return own_.saves.save(output.name, std::move(output.text));
  if (output.kind == Kind::erased) return own_.saves.erase(output.name);
  if (output.kind == Kind::saving) return begin_save(std::move(output), out);
  if (output.kind == Kind::fact) return shared_.monitor.on_fact(self_, output.name, output.text);
  if (output.kind == Kind::log) {
    std::istringstream lines{output.text};
    for (std::string line; std::getline(lines, line);) record_log({self_, now, line}, run_.output, out);
    return;
  }
  run_.output.printed.push_back({self_, now, {}});
  run_.output.count_printed(now, output.text.size());
  if (output.kind == Kind::line) return out.command({std::move(output.text)});
  if (output.peer != self_)
    return out.send(output.peer,
                    out.make(self_, core::ProgramMessage{std::move(output.name), std::move(output.text)}, now));
  own_messages_.push_back(std::move(output));
  own_due_ = std::min(own_due_, now + kToItself);
}

// The sync begins a little later, or a node that saves again in on_saved() could stop the time.
void HostedActor::begin_save(Output save, core::Effects& out) {
  sim::Timeline& timeline = run_.parts.timeline;
  if (!own_.saves.awaits_sync()) timeline.push({timeline.now() + kToItself, sim::Due::Kind::kernel, self_});
  record_call("write", save.name, out);
  own_.saves.begin(std::move(save.name), std::move(save.text), timeline.now());
}

void HostedActor::record_call(const char* type, const std::string& key, core::Effects& out) const {
  out.fact({.kind = core::Kind::call, .node = self_}, {.detail = type, .file = is_utf8(key) ? key : as_utf8(key)});
}

void HostedActor::report_end(const std::string& why, const Item& input, core::Effects& out) {
  std::string occasion = text_of(input);
  if (input.kind == Kind::message) occasion += " from " + name_of(static_cast<core::Member>(input.peer));
  out.fact({.kind = core::Kind::violation, .node = self_}, shared_.report_end(self_, why, occasion));
  out.fact({.kind = core::Kind::crash, .node = self_});
}

}  // namespace tools
