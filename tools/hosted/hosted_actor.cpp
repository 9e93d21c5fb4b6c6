#include "tools/hosted/hosted_actor.hpp"

#include <sstream>

#include "sim/history/wire.hpp"
#include "sim/process/program_actor.hpp"
#include "sim/scenario/command_words.hpp"
#include "sim/text/excerpt.hpp"
#include "tools/hosted/node_loader.hpp"

namespace tools {
namespace {

std::vector<std::string> command_of(const sim::TestLoad& test, core::Member node) {
  return sim::parse_command(test.program[test.program.size() > 1 ? node : 0]).value.value();
}

std::string text_of(const bellwether::abi::Item& input) {
  return input.kind == bellwether::abi::Kind::timer ? "a timer" : cut(input.text.copy(), 300);
}

bool is_utf8(const std::string& text) {
  return std::ranges::all_of(text, [](unsigned char byte) { return byte < 0x80; }) || as_utf8(text) == text;
}

}  // namespace

HostedActor::HostedActor(const ComputerRun& run, const sim::NodeStart& start, SavedValues& saved, CrashGuard& guard)
    : run_{run},
      self_{start.member},
      saved_{saved},
      guard_{guard},
      command_{command_of(*run.scenario.test, self_)},
      entry_{load_node(command_.front())} {
  const auto emit = [](void* self, const Item* item) {
    static_cast<HostedActor*>(self)->outputs_.push_back(
        {item->kind, item->text.copy(), item->name.copy(), static_cast<core::Member>(item->peer)});
  };
  const std::uint64_t shared = run.scenario.test->program_seed;
  node_ = entry_.make(random_for(shared != 0 ? shared : run.seed, start).next(), emit, this);
}

HostedActor::~HostedActor() {
  if (node_ != nullptr)
    if (const auto crash = guard_.call(&entry_, [this] { entry_.destroy(node_); }))
      run_.output.warn("a node's destructor " + crash->what);
  run_.output.on_end(self_);
}

void HostedActor::start(core::Instant now, core::Effects& out) {
  for (const std::string& argument : std::span{command_}.subspan(1)) step(now, {Kind::argument, argument}, out);
  for (const auto& [key, value] : saved_) step(now, {Kind::saved, value, key}, out);
}

void HostedActor::on_message(core::Instant now, const core::Message& message, core::Effects& out) {
  const auto& own = std::get<core::ProgramMessage>(message.body);
  step(now, {Kind::message, own.body, own.type, message.from}, out);
}

void HostedActor::on_device(core::Instant now, std::string_view line, core::Effects& out) {
  step(now, {Kind::line, line}, out);
}

void HostedActor::on_timers(core::Instant now, core::Effects& out) {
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
  for (Output& output : outputs_)
    if (!end || output.kind == Kind::log) carry_out(now, std::move(output), out);
  ended_ = end || all.is_storm(now);
  if (end) return report_end(*end, input, out);
  if (ended_) stop_node(self_, "message-storm", name_of(self_) + " " + stop_storm(now, text_of(input), all), out);
}

std::optional<std::string> HostedActor::call_handler(core::Instant now, const Item& input) {
  outputs_.clear();
  std::int64_t timer = bellwether::abi::kNever;
  if (const auto crash = guard_.call(&entry_, [&] { timer = entry_.step(node_, now.ns, &input); })) {
    node_ = nullptr;
    if (crash->is_endless) outputs_.clear();  // their number depends on the machine
    return crash->what;
  }
  // A timer that is due already comes a little later, or one that sets itself could stop the time.
  const bool is_held = timer <= now.ns && input.kind == Kind::timer;
  next_timer_ = std::clamp(core::Instant{timer}, is_held ? now + kToItself : now, core::Instant::never());
  for (const Output& output : outputs_) {
    if (output.kind == Kind::failure) return "has failed: " + as_utf8(output.text);
    if (output.kind == Kind::message && !is_utf8(output.text))
      return "has sent a string that is not UTF-8 in " + output.name + "; use a std::vector for bytes";
  }
  return std::nullopt;
}

void HostedActor::carry_out(core::Instant now, Output output, core::Effects& out) {
  if (output.kind == Kind::saved) {
    saved_[output.name] = std::move(output.text);
    return;
  }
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

void HostedActor::report_end(const std::string& why, const Item& input, core::Effects& out) {
  std::string occasion = text_of(input);
  if (input.kind == Kind::message) occasion += " from " + name_of(static_cast<core::Member>(input.peer));
  core::Details details{
      .text = "program-ended", .detail = name_of(self_) + " " + why + "\n  It was handling " + occasion, .fact = why};
  std::erase_if(details.fact, [](char one) { return one >= '0' && one <= '9'; });  // `shrink` keeps to the rest
  out.fact({.kind = core::Kind::violation, .node = self_}, std::move(details));
  out.fact({.kind = core::Kind::crash, .node = self_});
}

}  // namespace tools
