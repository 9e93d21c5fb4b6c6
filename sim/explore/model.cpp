#include "sim/explore/model.hpp"

#include <algorithm>
#include <utility>

#include "core/base/check.hpp"
#include "sim/explore/fingerprints.hpp"

namespace sim {
namespace {

using core::Member;
using Kind = Step::Kind;

// Longer than any timeout of any configuration, so a timer that runs out after it is never early.
constexpr core::Duration kLong = core::Duration::s(3'600);

bool is_heartbeat(const InFlightMessage& sent) {
  return sent.message != nullptr && sent.message->type() == core::MessageType::heartbeat;
}

// A NACK says when the newest message came. Here that does not matter: a node asks again only when everything in flight
// has arrived or is lost.
InFlightMessage shared_message(core::Message& message) {
  if (auto* nack = std::get_if<core::Nack>(&message.body)) nack->received_until = core::Instant::never();
  const std::uint64_t fingerprint = fingerprint_of(message);
  return {std::make_shared<const core::Message>(std::move(message)), fingerprint};
}

void note_heartbeat(Process& process, Member member) {
  if (process.node) process.heartbeat_fingerprint = fingerprint_of({.from = member, .body = process.node->heartbeat()});
}

// The oldest message is lost, or all messages of the link are overtaken by those of the other links.
void lose_or_delay(State& next, const Step& step) {
  Channel& channel = next.channel(step.peer, step.node);
  if (step.kind == Kind::delay) {
    next.left.use(&Bounds::late);
    for (InFlightMessage& sent : channel.in_flight) sent.number = ++next.messages_sent;
    return;
  }
  if (is_heartbeat(channel.in_flight.front())) channel.last_heartbeat = 0;
  channel.in_flight.erase(channel.in_flight.begin());
  next.left.use(&Bounds::losses);
}

}  // namespace

void StepTrace::on(core::Record record) const {
  if (records_ != nullptr) records_->on(record);
}

void StepTrace::on_submit(Member member, const core::Event& event) const {
  core::Record submit{.kind = core::Kind::submit, .node = member, .id = event.id};
  submit.event = &event;
  on(submit);
}

void StepTrace::on_message(core::Kind kind, Member node, Member peer, const InFlightMessage& sent) const {
  on({.kind = kind, .type = sent.message->type(), .node = node, .peer = peer, .epoch = 0, .number = sent.number});
}

Model::Model(const core::Config& config, const Bounds& bounds, std::uint64_t seed)
    : config_{config}, bounds_{bounds}, seed_{seed} {
  core::check(config.size() <= kMost, "a group that can be explored is small");
}

State Model::cold_start(core::RecordSink* records) {
  trace_.to(records);
  State state;
  state.left = bounds_;
  state.channels.resize(config_.size() * config_.size());
  state.ghost = Ghost(config_.size());
  for (Member member = 0; member < config_.size(); ++member) {
    auto process = std::make_shared<Process>();
    start(state, member, *process);
    note_heartbeat(*process, member);
    process->fingerprint = fingerprint_of(*process, member);
    state.processes.push_back(process);
  }
  return state;
}

// After three rounds of heartbeats all nodes know each other. Then the highest node stands for election.
State Model::initial_state(core::RecordSink* records) {
  State state = cold_start(records);
  for (int i = 0; i < 3; ++i) send_heartbeats(state);
  auto highest = static_cast<Member>(config_.size() - 1);
  for (Member member = 0; member < config_.size(); ++member)
    if (config_.outranks(member, highest)) highest = member;
  advance(state, {.kind = Kind::fire, .node = highest, .timer = core::Timer::candidacy});
  deliver_all(state);
  for (int i = 0; i < 3; ++i) send_heartbeats(state);
  core::check(state.node(highest).role() == core::Role::leader, "in quiet the highest leads");
  return state;
}

void Model::send_heartbeats(State& state) {
  for (Member member = 0; member < config_.size(); ++member)
    advance(state, {.kind = Kind::fire, .node = member, .timer = core::Timer::heartbeat});
  deliver_all(state);
}

void Model::deliver_all(State& state) {
  for (bool moved = true; moved;) {
    moved = false;
    for (Member to = 0; to < config_.size(); ++to)
      for (Member from = 0; from < config_.size(); ++from)
        if (!state.channel(from, to).in_flight.empty())
          advance(state, {.kind = Kind::deliver, .node = to, .peer = from}), moved = true;
  }
}

bool Model::within_bounds(const State& state) const {
  return std::all_of(state.processes.begin(), state.processes.end(), [&](const auto& process) {
    return (process->node ? process->node->epoch() : process->disk.promised) <= bounds_.epochs;
  });
}

State Model::apply(const State& state, const Step& step, core::RecordSink* records) {
  trace_.to(records);
  Draft draft;
  draft.start_from(state);
  take(draft, step);
  return draft.finish();
}

State Model::apply_checked(const State& state, const Step& step) {
  Draft draft;
  draft.start_from(state);
  take_checked(draft, step);
  return draft.finish();
}

void Model::take_checked(Draft& draft, const Step& step) {
  trace_.to(nullptr);
  try {
    take(draft, step);
  } catch (const core::CheckFailed& failure) {
    draft.state().ghost.violated("check", failure.what());
  }
}

void Model::take(Draft& draft, const Step& step) {
  crash_points_.clear();
  executed_ = 0;
  wrote_ = false;
  State& next = draft.state();
  if (step.kind == Kind::lose || step.kind == Kind::delay) {
    lose_or_delay(next, step);
  } else {
    Process& process = draft.edit(step.node);
    const core::Timers before = process.node ? process.node->parts().timers : core::Timers{};
    take_step(next, step, process);
    classify_timers(before, process, step);
    note_heartbeat(process, step.node);
    if (wrote_) next.ghost.check_durability(next.processes, config_.quorum_of(config_.size()));
  }
  next.least_rank = least_rank_after(step, next);
}

void Model::take_step(State& next, const Step& step, Process& process) {
  effects_.clear();
  switch (step.kind) {
    case Kind::crash:
      next.left.use(&Bounds::crashes);
      return crash(next, step.node, process);
    case Kind::hang:
      next.left.use(&Bounds::hangs);
      process.disk_hangs = true;
      return;
    case Kind::sync:
      return sync(next, step, process);
    case Kind::restart:
      ++process.incarnation;
      return start(next, step.node, process);
    case Kind::suspect:
      next.left.use(&Bounds::suspicions);
      next.channel(step.peer, step.node).last_heartbeat = 0;
      process.node->on_link_down(process.now, step.peer, effects_);
      break;
    case Kind::fire:
      process.now = process.now + kLong;
      process.node->on_timer(process.now, step.timer, effects_);
      break;
    case Kind::submit:
      submit(next, process, step.node);
      break;
    default:
      receive(next, step, process);
  }
  run_effects(next, step, process);
}

void Model::receive(State& next, const Step& step, Process& process) {
  Channel& channel = next.channel(step.peer, step.node);
  const InFlightMessage received = channel.in_flight.front();
  if (step.kind == Kind::duplicate)
    next.left.use(&Bounds::duplicates);
  else
    channel.in_flight.erase(channel.in_flight.begin());
  if (received.message == nullptr) return process.node->on_link_down(process.now, step.peer, effects_);
  trace_.on_message(core::Kind::recv, step.node, step.peer, received);
  process.node->on_message(process.now, *received.message, effects_);
}

// An event depends on the last one that was submitted at another node, so that causes and effects race to the leader.
void Model::submit(State& next, Process& process, Member member) {
  next.left.use(&Bounds::submits);
  core::Submission event{.depends_on = {}, .type = "message", .payload = {}};
  const std::vector<core::EventId>& before = next.ghost.submitted();
  if (!before.empty() && before.back().member() != member) event.depends_on.push_back(before.back());
  process.node->submit(process.now, event, effects_);
}

void Model::run_effects(State& next, const Step& step, Process& process) {
  if (!process.disk_hangs) process.node->on_own_messages(process.now, effects_);
  if (const char* const broken = process.node->inconsistency()) next.ghost.violated("check", broken);
  if (process.disk_hangs) return hold_effects(next, step, process);
  messages_.assign(effects_.messages().size(), {});
  for (const core::Effect& effect : effects_.list()) {
    if (effect.kind == core::Effect::Kind::send && effect.to == step.node) continue;  // the node has had it
    if (!execute(next, step, process, effects_, effect, message_of(effects_, effect))) return;
  }
  if (!crash_points_.empty()) crash_points_.pop_back();  // a crash at the end is a step of its own
}

// A message to several members is shared. Without a message: the effect sends none.
const InFlightMessage& Model::message_of(core::Effects& effects, const core::Effect& effect) {
  if (effect.kind != core::Effect::Kind::send) return no_message_;
  InFlightMessage& sent = messages_[effect.index];
  if (sent.message == nullptr) sent = shared_message(effects.messages()[effect.index]);
  return sent;
}

// A crash between two facts is the same as one after the second, so crash points are only behind writes and messages.
// False: the process has ended.
bool Model::execute(State& next, const Step& step, Process& process, const core::Effects& of,
                    const core::Effect& effect, const InFlightMessage& message) {
  ++executed_;
  wrote_ = wrote_ || effect.kind != core::Effect::Kind::send;
  if (effect.kind == core::Effect::Kind::persist) process.disk.apply(of.persists()[effect.index]);
  if (effect.kind == core::Effect::Kind::send) send(next, step.node, effect.to, message);
  if (effect.kind == core::Effect::Kind::fact && !on_fact(next, of.facts()[effect.index], process))
    return crash(next, step.node, process), false;
  if (executed_ == step.cut) {
    next.left.use(&Bounds::crashes);
    return crash(next, step.node, process), false;
  }
  if (effect.kind != core::Effect::Kind::fact && executed_ < 255)
    crash_points_.push_back(static_cast<std::uint8_t>(executed_));
  return true;
}

// Only what need not wait for the disk leaves the node. A crash after the step loses the rest. A message that equals
// one that waits already would tell the receiver nothing new.
void Model::hold_effects(State& next, const Step& step, Process& process) {
  messages_.assign(effects_.messages().size(), {});
  const auto all = std::make_shared<core::Effects>(std::move(effects_));
  effects_ = core::Effects{};
  for (const core::Effect& effect : all->list()) {
    if (effect.after == core::After::nothing) {
      if (!execute(next, step, process, *all, effect, message_of(*all, effect))) return;
      continue;
    }
    HeldEffect one{effect, all, message_of(*all, effect), 0};
    if (effect.kind == core::Effect::Kind::fact) one.fingerprint = fingerprint_of(all->facts()[effect.index]);
    const bool sends = effect.kind == core::Effect::Kind::send;
    if (sends) one.fingerprint = core::mix64(one.sent.fingerprint + effect.to) | 1;
    const bool repeated = sends && std::any_of(process.held.begin(), process.held.end(), [&](const HeldEffect& other) {
                            return other.fingerprint == one.fingerprint;
                          });
    if (!repeated) process.held.push_back(std::move(one));
  }
  if (++executed_ < 255) crash_points_.push_back(static_cast<std::uint8_t>(executed_));
  if (executed_ != step.cut) return;
  next.left.use(&Bounds::crashes);
  crash(next, step.node, process);
}

// What follows from the messages of the node to itself comes after all that waited.
void Model::sync(State& next, const Step& step, Process& process) {
  process.disk_hangs = false;
  for (const HeldEffect& one : std::exchange(process.held, {})) {
    if (one.sent.message != nullptr && one.effect.to == step.node)
      process.node->on_message(process.now, *one.sent.message, effects_);
    else if (!execute(next, step, process, *one.of, one.effect, one.sent))
      return;
  }
  run_effects(next, step, process);
}

// A message that equals one in flight on the same link, or the last heartbeat there, would tell the receiver nothing
// new. It is left out, which keeps the number of states finite.
void Model::send(State& next, Member from, Member to, const InFlightMessage& sent) {
  const std::uint64_t number = ++next.messages_sent;
  Channel& channel = next.channel(from, to);
  const bool in_flight =
      std::any_of(channel.in_flight.begin(), channel.in_flight.end(),
                  [&](const InFlightMessage& other) { return other.fingerprint == sent.fingerprint; });
  const bool known = is_heartbeat(sent) && channel.last_heartbeat == sent.fingerprint;
  if (in_flight || known || !next.up(to)) return;
  if (is_heartbeat(sent)) channel.last_heartbeat = sent.fingerprint;
  channel.in_flight.push_back({sent.message, sent.fingerprint, number});
  trace_.on_message(core::Kind::send, from, to, channel.in_flight.back());
}

// False: the node stops itself.
bool Model::on_fact(State& next, const core::Record& fact, Process& process) {
  if (fact.kind == core::Kind::crash) return false;
  next.ghost.on(fact, *process.node);
  trace_.on(fact);
  return true;
}

// Messages to the node are lost. Its peers learn of the crash after all that it had sent before.
void Model::crash(State& next, Member member, Process& process) {
  process.node.reset();
  process.disk_hangs = false;
  process.held.clear();
  process.immediate_timers = process.slow_timers = 0;
  trace_.on({.kind = core::Kind::crash, .node = member});
  for (Member peer = 0; peer < config_.size(); ++peer) {
    if (peer == member) continue;
    next.channel(peer, member) = {};
    Channel& channel = next.channel(member, peer);
    channel.last_heartbeat = 0;
    if (next.up(peer)) channel.in_flight.push_back({nullptr, 1, ++next.messages_sent});
  }
}

void Model::start(State& next, Member member, Process& process) {
  const bool first = process.incarnation == 1;
  process.now = process.now + kLong;
  process.node.emplace(config_, member, process.disk,
                       core::Rng::stream(seed_, core::Purpose::node, {member, process.incarnation}));
  next.ghost.restarted(member, process.disk.applied());
  trace_.on({.kind = first ? core::Kind::start : core::Kind::restart,
             .node = member,
             .seq = process.disk.applied(),
             .number = process.incarnation});
  for (const core::EventRef& event : process.disk.pending)  // accepted on disk, but not recorded before the crash
    if (next.ghost.on_submitted(event->id)) trace_.on_submit(member, *event);
  effects_.clear();
  process.node->start(process.now, effects_);
  run_effects(next, {.kind = Kind::restart, .node = member}, process);
}

// Notes for each timer that the step has set whether it runs out at once, or waits longer than a heartbeat interval.
void Model::classify_timers(const core::Timers& before, Process& process, const Step& step) const {
  if (!process.node) return;
  for (const core::Timer timer : kFired) {
    const core::Instant due = process.node->due(timer);
    const bool fired = step.kind == Kind::fire && step.timer == timer;
    if (due == before.due(timer) && !fired) continue;
    const std::uint32_t bit = 1U << static_cast<unsigned>(timer);
    const auto set = [bit](std::uint32_t& bits, bool value) { bits = value ? bits | bit : bits & ~bit; };
    set(process.immediate_timers, due <= process.now);
    set(process.slow_timers, due > process.now + config_.timing.heartbeat_interval);
  }
}

}  // namespace sim
