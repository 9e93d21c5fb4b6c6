#include "sim/run/stepped/process.hpp"

#include <algorithm>
#include <utility>

#include "sim/judge/steps/node_step.hpp"
#include "sim/run/stepped/fingerprints.hpp"

namespace sim {
namespace {

// Longer than any timeout of any configuration, so a timer that runs out after it is never early.
constexpr core::Duration kLong = core::Duration::s(3'600);

// Counters of heartbeats measure time, which a search does not have. So each arrives with the value that it nearly
// always has in a group that is well: what the leader says itself is news, what others say of it is not.
void count_anew(core::Message& message, const core::FollowedLeader& followed) {
  const auto known = [&](core::Epoch epoch) { return epoch == followed.epoch ? followed.heartbeat_count : 1; };
  if (auto* coordinator = std::get_if<core::Coordinator>(&message.body))
    coordinator->heartbeat_count = known(coordinator->epoch) + 2;
  if (auto* heartbeat = std::get_if<core::Heartbeat>(&message.body)) {
    const bool direct = heartbeat->leader == message.from;
    heartbeat->heartbeat_count = known(heartbeat->epoch) + (direct ? 2 : 0);
    heartbeat->relay_sequence = direct ? heartbeat->heartbeat_count : heartbeat->leader == core::kNobody ? 0 : 1;
  }
}

// Links keep order, and a node asks again only when all that was in flight has arrived or is lost. So it does not
// matter when a message was sent, nor which was the newest that the sender of a NACK had.
core::Message without_time(core::Message message, const core::Node& receiver) {
  message.sent = {};
  if (auto* nack = std::get_if<core::Nack>(&message.body)) nack->received_until = core::Instant::never();
  count_anew(message, receiver.parts().epochs.followed());
  return message;
}

bool has_entries_to_repeat(const core::NodeParts& node, std::size_t members) {
  for (core::Member peer = 0; node.sequencer && peer < members; ++peer)
    if (node.sequencer->unacknowledged(peer) && node.peers.links().hears(peer)) return true;
  return false;
}

// A node does not stop each timer that it needs no more. If a search fired those, it would have twice as many states.
bool has_effect(const core::Node& node, core::Timer timer, std::size_t members) {
  const core::NodeParts& parts = node.parts();
  if (node.due(timer) == core::Instant::never()) return false;
  if (timer == core::Timer::progress) return node.commit() < node.log().size();
  if (timer == core::Timer::submit) return !parts.events.empty() && node.leader() != core::kNobody;
  return timer != core::Timer::replicate || has_entries_to_repeat(parts, members);
}

bool cuts(const core::WriteAheadRecord& record, const core::Log& log) {
  if (std::holds_alternative<core::SnapshotTaken>(record)) return true;
  const auto* written = std::get_if<core::LogWritten>(&record);
  return written != nullptr && written->entries.front().seq <= log.size();
}

// The new incarnation follows from the disk alone, since the key of a process lacks the number of its restarts.
void replace(Process& process, core::Member member) {
  constexpr std::uint64_t kBeyondRestarts = 10'000;
  const std::uint64_t memory = core::crash_count(process.disk->crashes, member) + kBeyondRestarts;
  process.disk = std::make_shared<core::PersistentState>(core::PersistentState::forgotten(member, memory));
  process.incarnation = memory - 1;
  process.is_newcomer = true;
}

void end(Process& process) {
  process.node.reset();
  process.disk_hangs = false;
  process.held.clear();
  process.immediate_timers = process.slow_timers = 0;
}

}  // namespace

Outline outline_of(const Process& process, core::Member member, const core::Config& config) {
  Outline outline;
  outline.process = &process, outline.up = process.node.has_value(), outline.disk_hangs = process.disk_hangs;
  const core::Epoch promised = outline.up ? process.node->epoch() : process.disk->promised;
  outline.promised = static_cast<std::uint32_t>(std::min<core::Epoch>(promised, UINT32_MAX));
  if (outline.up) {
    const core::Node& node = *process.node;
    outline.heartbeat = fingerprint_of({.from = member, .body = node.heartbeat()});
    for (const core::Timer timer : kFired)
      if (has_effect(node, timer, config.size())) outline.timers |= set_of(timer);
    outline.immediate_timers = outline.timers & process.immediate_timers;
    outline.slow_timers = outline.timers & process.slow_timers;
    for (core::Member peer = 0; peer < config.size(); ++peer)
      if (node.parts().peers.links().suspects(peer)) outline.suspected |= static_cast<std::uint8_t>(1U << peer);
  }
  set_fingerprints(outline, member, config.timing);
  return outline;
}

const Reaction& ProcessRunner::take(Process& process, const Input& input) {
  reaction_.crashes = reaction_.cut_short = reaction_.has_left = reaction_.cuts_log = false;
  reaction_.inconsistency = nullptr;
  reaction_.outputs.clear(), reaction_.crash_points.clear(), reaction_.log = {};
  executed_ = 0, written_ = nullptr;
  if (effects_.use_count() != 1) effects_ = std::make_shared<core::Effects>();  // the old ones are kept somewhere
  effects_->clear();

  const core::Timers before = process.node ? process.node->parts().timers : core::Timers{};
  give(process, input);
  reaction_.crashes ? end(process) : classify_timers(before, process, input.step);
  reaction_.observed = observed_in(reaction_);
  return reaction_;
}

void ProcessRunner::give(Process& process, const Input& input) {
  const Step& step = input.step;
  switch (step.kind) {
    case Step::Kind::crash:
      reaction_.crashes = true;
      return;
    case Step::Kind::hang:
      process.disk_hangs = true;
      return;
    case Step::Kind::sync:
      return sync(process, step);
    case Step::Kind::restart:
      start(process, step.node, false);
      break;
    case Step::Kind::replace:
      replace(process, step.node);
      reaction_.cuts_log = true;
      start(process, step.node, true);
      break;
    case Step::Kind::fire:
      process.now = process.now + kLong;
      process.node->on_timer(process.now, step.timer, *effects_);
      break;
    case Step::Kind::leave:
      process.is_newcomer = false;
      process.node->leave(process.now, *effects_);
      break;
    case Step::Kind::submit: {
      core::Submission event{.depends_on = {}, .type = "message", .payload = {}};
      if (input.cause.number != 0) event.depends_on.push_back(input.cause);
      process.node->submit(process.now, event, *effects_);
      break;
    }
    default:
      if (input.message == nullptr)
        process.node->on_link_down(process.now, step.peer, *effects_);
      else
        process.node->on_message(process.now, without_time(*input.message, *process.node), *effects_);
  }
  run_effects(process, step, input.message);
}

void ProcessRunner::start(Process& process, core::Member member, bool forgot) {
  const bool first = ++process.incarnation == 1;
  process.now = process.now + kLong;
  process.node.emplace(config_, member, *process.disk,
                       core::Rng::stream(seed_, core::Purpose::node, {member, process.incarnation}),
                       core::PlacementPolicy::by_rank);
  effects_->fact({.kind = first ? core::Kind::start : core::Kind::restart,
                  .forgot = forgot,
                  .node = member,
                  .seq = process.disk->applied(),
                  .number = process.incarnation});
  for (const core::EventRef& event : process.disk->pending)  // it may have crashed before it recorded them
    effects_->fact({.kind = core::Kind::submit, .node = member, .id = event->id}, event);
  process.node->start(process.now, *effects_);
}

// What follows from the messages of the node to itself comes after all that waited.
void ProcessRunner::sync(Process& process, const Step& step) {
  process.disk_hangs = false;
  for (const Output& held : std::exchange(process.held, {})) {
    if (held.message != nullptr && held.effect.to == step.node)
      process.node->on_message(process.now, *held.message, *effects_);
    else if (!execute(process, step, held))
      return;
  }
  run_effects(process, step);
}

void ProcessRunner::run_effects(Process& process, const Step& step, const core::Message* input) {
  if (!process.disk_hangs) process.node->on_own_messages(process.now, *effects_);
  reaction_.inconsistency = process.node->inconsistency();
  if (reaction_.inconsistency == nullptr && config_.quorum == core::Quorum::majority)
    reaction_.inconsistency = broken_step_rule({step.node, *process.node, input, *effects_});
  if (process.is_newcomer && process.node->parts().participation.leaving())
    reaction_.inconsistency = "a new member leaves, because the one before it in its place has left";
  if (process.disk_hangs) return hold_effects(process, step);
  for (const core::Effect& effect : effects_->list()) {
    if (effect.kind == core::Effect::Kind::send && effect.to == step.node) continue;  // the node has had it
    if (!execute(process, step, output_of(effect))) return;
  }
  if (!reaction_.crash_points.empty()) reaction_.crash_points.pop_back();  // a crash at the end is a step of its own
}

// Only what need not wait for the disk leaves the node. A crash after the step loses the rest. A message that equals
// one that waits already would tell the receiver nothing new.
void ProcessRunner::hold_effects(Process& process, const Step& step) {
  for (const core::Effect& effect : effects_->list()) {
    Output output = output_of(effect);
    const auto is_same = [&](const Output& held) {
      return output.message != nullptr && held.effect.to == effect.to && held.fingerprint == output.fingerprint;
    };
    if (effect.after == core::After::nothing) {
      if (!execute(process, step, std::move(output))) return;
    } else if (std::ranges::none_of(process.held, is_same)) {
      process.held.push_back(std::move(output));
    }
  }
  is_cut_here(step, true);
}

Output ProcessRunner::output_of(const core::Effect& effect) const {
  Output output{.effect = effect, .of = effects_};
  if (effect.kind == core::Effect::Kind::fact) output.fingerprint = fingerprint_of(output.fact());
  if (effect.kind != core::Effect::Kind::send) return output;
  output.message = &effects_->messages()[effect.index];
  output.fingerprint = fingerprint_of(*output.message);
  output.is_heartbeat = output.message->type() == core::MessageType::heartbeat;
  return output;
}

void ProcessRunner::write(Process& process, const core::WriteAheadRecord& record) {
  if (written_ == nullptr) process.disk = written_ = std::make_shared<core::PersistentState>(*process.disk);
  reaction_.cuts_log = reaction_.cuts_log || cuts(record, written_->log);
  written_->apply(record);
}

// False: the process has ended.
bool ProcessRunner::execute(Process& process, const Step& step, Output output) {
  const core::Effect::Kind kind = output.effect.kind;
  if (kind == core::Effect::Kind::persist) {
    write(process, output.of->persists()[output.effect.index]);
  } else if (kind == core::Effect::Kind::send) {
    reaction_.outputs.push_back(std::move(output));
  } else if (kind == core::Effect::Kind::fact) {
    if (output.fact().kind == core::Kind::crash) {
      reaction_.crashes = true, reaction_.has_left = output.fact().left;
      return false;
    }
    if (begins_to_lead(output.fact())) reaction_.log = process.node->log();
    reaction_.outputs.push_back(std::move(output));
  }
  // A crash between two facts is the same as one after the second.
  return !is_cut_here(step, kind != core::Effect::Kind::fact);
}

// Counts one more effect. `is_crash_point`: a search tries a crash after it.
bool ProcessRunner::is_cut_here(const Step& step, bool is_crash_point) {
  if (++executed_ == step.cut) return reaction_.crashes = reaction_.cut_short = true;
  if (is_crash_point && executed_ < 255) reaction_.crash_points.push_back(static_cast<std::uint8_t>(executed_));
  return false;
}

// Notes for each timer that the step has set whether it runs out at once, or waits longer than a heartbeat interval.
void ProcessRunner::classify_timers(const core::Timers& before, Process& process, const Step& step) const {
  for (const core::Timer timer : kFired) {
    const core::Instant due = process.node->due(timer);
    const bool fired = step.kind == Step::Kind::fire && step.timer == timer;
    if (due == before.due(timer) && !fired) continue;
    const auto set = [bit = set_of(timer)](TimerSet& timers, bool value) {
      timers = static_cast<TimerSet>(value ? timers | bit : timers & ~bit);
    };
    set(process.immediate_timers, due <= process.now);
    set(process.slow_timers, due > process.now + config_.timing.heartbeat_interval);
  }
  // Had these fired with nothing to do, they would be set anew later, and not be slow then.
  for (const core::Timer timer : {core::Timer::submit, core::Timer::replicate})
    if (!has_effect(*process.node, timer, config_.size())) process.slow_timers &= static_cast<TimerSet>(~set_of(timer));
}

}  // namespace sim
