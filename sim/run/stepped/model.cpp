#include "sim/run/stepped/model.hpp"

#include <algorithm>
#include <utility>

#include "core/base/check.hpp"
#include "sim/run/stepped/fingerprints.hpp"

namespace sim {
namespace {

using core::Member;

// The external event that a step is; null: none.
Bounds::Counter counter_of(Step::Kind kind) {
  switch (kind) {
    case Step::Kind::submit:
      return &Bounds::submits;
    case Step::Kind::lose:
      return &Bounds::losses;
    case Step::Kind::duplicate:
      return &Bounds::duplicates;
    case Step::Kind::suspect:
      return &Bounds::suspicions;
    case Step::Kind::delay:
      return &Bounds::late;
    case Step::Kind::crash:
      return &Bounds::crashes;
    case Step::Kind::hang:
      return &Bounds::hangs;
    case Step::Kind::leave:
      return &Bounds::leaves;
    default:
      return nullptr;
  }
}

// The key of something that gets an input.
core::Digest combined(const core::Digest& key, std::uint64_t input) {
  return {key.high + input, key.low ^ input};
}

core::Digest key_of(const Outline& process, const Input& input) {
  const Step& step = input.step;
  const auto kind = static_cast<std::uint64_t>(step.kind), timer = static_cast<std::uint64_t>(step.timer);
  const std::uint64_t what = kind << 56 | timer << 48 | std::uint64_t{step.peer} << 32 | step.cut;
  return combined(process.key, core::mix64(what ^ input.fingerprint));
}

// An event depends on the last one that was submitted at another node, so that causes and effects race to the leader.
Input input_for(const State& state, const Step& step) {
  if (concerns_message(step.kind)) {
    const InFlightMessage& oldest = *state.oldest({step.peer, step.node});
    return {step, oldest.message, oldest.fingerprint};
  }
  if (step.kind != Step::Kind::submit) return {step};
  const std::vector<core::EventId>& before = state.ghost->submitted();
  if (before.empty() || before.back().member() == step.node) return {step};
  return {step, nullptr, core::mix64(core::mix64(before.back().origin) + before.back().number), before.back()};
}

core::Record record_of(core::Kind kind, Member node, Member peer, const InFlightMessage& sent) {
  return {.kind = kind, .type = sent.message->type(), .node = node, .peer = peer, .number = sent.number};
}

void lose_oldest(State& state, core::Link link) {
  const auto oldest = std::ranges::find(state.in_flight, link, &InFlightMessage::link);
  if (oldest->is_heartbeat) state.last_heartbeat[link.from][link.to] = 0;
  state.in_flight.erase(oldest);
}

// All messages of the link are overtaken by those of the other links.
void delay(State& state, core::Link link) {
  for (InFlightMessage& sent : state.in_flight)
    if (sent.link == link) sent.number = ++state.messages_sent;
  std::ranges::sort(state.in_flight, {}, &InFlightMessage::number);
}

}  // namespace

Model::Model(const core::Config& config, const Bounds& bounds, std::uint64_t seed, Remember remember,
             const Index* shared)
    : config_{config}, bounds_{bounds}, remember_{remember}, runner_{config, seed}, shared_{shared} {
  core::check(config.size() <= kMost, "a group that can be explored is small");
}

// After three rounds of heartbeats all nodes know each other. Then the highest node stands for election.
State Model::initial_state(core::RecordSink* records) {
  records_ = records;
  State state;
  state.left = bounds_;
  state.size = static_cast<Member>(config_.size());
  state.ghost = &store_.ghosts.add(Ghost{config_.size()});
  for (Member member = 0; member < state.size; ++member) {
    Process& never_started = store_.processes.add({});
    never_started.disk_may_hang = bounds_.hangs > 0, never_started.voters_may_change = bounds_.leaves > 0;
    never_started.disk = std::make_shared<core::PersistentState>();
    state.processes[member] = &store_.outlines.add(outline_of(never_started, member, config_));
  }
  for (Member member = 0; member < state.size; ++member)
    react(state, announce(state, {.kind = Step::Kind::restart, .node = member}));
  for (int i = 0; i < 3; ++i) send_heartbeats(state);
  Member highest = state.size - 1;
  for (Member member = 0; member < state.size; ++member)
    if (config_.outranks(member, highest)) highest = member;
  take(state, {.kind = Step::Kind::fire, .node = highest, .timer = core::Timer::candidacy});
  deliver_all(state);
  for (int i = 0; i < 3; ++i) send_heartbeats(state);
  core::check(state.node(highest).role() == core::Role::leader, "in quiet the highest leads");
  return state;
}

void Model::send_heartbeats(State& state) {
  for (Member member = 0; member < state.size; ++member)
    take(state, {.kind = Step::Kind::fire, .node = member, .timer = core::Timer::heartbeat});
  deliver_all(state);
}

void Model::deliver_all(State& state) {
  while (!state.quiet())
    for (Member to = 0; to < state.size; ++to)
      for (Member from = 0; from < state.size; ++from)
        if (state.oldest({from, to}) != nullptr) take(state, {.kind = Step::Kind::deliver, .node = to, .peer = from});
}

bool Model::within_bounds(const State& state) const {
  for (Member member = 0; member < state.size; ++member)
    if (state.processes[member]->promised > bounds_.epochs) return false;
  return true;
}

void Model::forget_all_but(std::span<State> states) {
  Store kept;
  DigestMap<const Outline*> copies;
  for (State& state : states) state.move_to(kept, copies);
  store_.clear(), own_.clear(), copies.clear();
  for (State& state : states) state.move_to(store_, copies);
}

State Model::apply(State state, const Step& step, core::RecordSink* records) {
  records_ = records;
  take(state, step);
  return state;
}

State Model::apply_checked(State state, const Step& step) {
  take_checked(state, announce(state, step));
  return state;
}

void Model::take_checked(State& state, const Pending& pending) {
  records_ = nullptr;
  try {
    take(state, pending);
  } catch (const core::CheckFailed& failure) {
    observe(state, {"check", failure.what()});
  }
}

void Model::take(State& state, const Pending& pending) {
  const Step& step = pending.input.step;
  crash_points_ = {};
  if (const Bounds::Counter counter = counter_of(step.kind)) state.left.use(counter);
  if (step.kind == Step::Kind::lose)
    lose_oldest(state, {step.peer, step.node});
  else if (step.kind == Step::Kind::delay)
    delay(state, {step.peer, step.node});
  else
    react(state, pending);
  state.least_rank = least_rank_after(step, state);
}

void Model::take_message(State& state, const Step& step) const {
  const auto oldest = std::ranges::find(state.in_flight, core::Link{step.peer, step.node}, &InFlightMessage::link);
  if (records_ != nullptr && oldest->message != nullptr)
    trace(record_of(core::Kind::recv, step.node, step.peer, *oldest));
  if (step.kind != Step::Kind::duplicate) state.in_flight.erase(oldest);
}

Pending Model::announce(const State& state, const Step& step) const {
  Pending pending{input_for(state, step)};
  if (step.kind == Step::Kind::lose || step.kind == Step::Kind::delay) return pending;
  pending.key = key_of(*state.processes[step.node], pending.input);
  if (shared_ != nullptr) shared_->transitions.prefetch(pending.key);
  return pending;
}

void Model::look_up(const State& state, Pending& pending) const {
  if (pending.key == core::Digest{}) return;  // no process takes part
  const Transition* known = find(&Index::transitions, pending.key);
  if (known == nullptr) return core::prefetch_all_of(*state.processes[pending.input.step.node]->process);
  pending.known = *known;
  core::prefetch_line(known->after), core::prefetch_line(known->reaction);
}

void Model::react(State& state, const Pending& pending) {
  const Step& step = pending.input.step;
  const Member member = step.node;
  if (concerns_message(step.kind)) take_message(state, step);
  if (step.kind == Step::Kind::suspect) state.last_heartbeat[step.peer][member] = 0;
  const auto [after, reaction] = transition(*state.processes[member], pending);
  state.processes[member] = after;
  crash_points_ = reaction->crash_points;
  for (const Output& output : reaction->outputs) {
    if (output.message != nullptr)
      send(state, member, output);
    else if (records_ != nullptr &&
             !(output.fact().kind == core::Kind::submit && state.ghost->was_submitted(output.fact().id)))
      trace(output.fact());
  }
  if (reaction->cut_short) state.left.use(&Bounds::crashes);
  if (reaction->crashes) crash(state, member, reaction->has_left);
  if (reaction->observed != 0 || reaction->cuts_log) observe(state, *reaction);
}

template <class Value>
const Value* Model::find(DigestMap<Value> Index::*map, const core::Digest& key) const {
  if (remember_ == Remember::no) return nullptr;
  const Value* found = shared_ != nullptr ? (shared_->*map).find(key) : nullptr;
  return found != nullptr ? found : (own_.*map).find(key);
}

Transition Model::transition(const Outline& process, const Pending& pending) {
  if (pending.known.after != nullptr) return pending.known;
  if (const Transition* known = find(&Index::transitions, pending.key)) return *known;
  const Transition computed = compute(process, pending.input);
  own_.transitions.add(pending.key, computed);
  return computed;
}

Transition Model::compute(const Outline& process, const Input& input) {
  Process& after = store_.processes.add(*process.process);
  const Reaction& reaction = runner_.take(after, input);
  const core::Digest fingerprint = fingerprint_of(reaction);
  const Outline outline = outline_of(after, input.step.node, config_);
  Transition result;
  if (const auto* known = find(&Index::processes, outline.key))
    result.after = *known, store_.processes.remove_last();
  else
    own_.processes.add(outline.key, result.after = &store_.outlines.add(outline));
  if (const auto* known = find(&Index::reactions, fingerprint))
    result.reaction = *known;
  else
    own_.reactions.add(fingerprint, result.reaction = &store_.reactions.add(reaction));
  return result;
}

// An entry can be on too few disks only when it is delivered for the first time, or when a log is cut.
void Model::observe(State& state, const Reaction& reaction) {
  const Ghost& before = *state.ghost;
  const core::Digest key = combined(before.key(), reaction.observed);
  if (const auto* known = find(&Index::observations, key)) {
    state.ghost = *known;
  } else {
    Ghost& after = store_.ghosts.add(before);
    after.observe(reaction);
    if (const auto* same = find(&Index::ghosts, after.key()))
      state.ghost = *same, store_.ghosts.remove_last();
    else
      own_.ghosts.add(after.key(), state.ghost = &after);
    own_.observations.add(key, state.ghost);
  }
  if (state.ghost->delivered() == before.delivered() && !reaction.cuts_log) return;
  const std::span processes{state.processes.data(), state.size};
  const std::size_t fewest_voters = state.size - std::min<std::size_t>(bounds_.leaves - state.left.leaves, state.size);
  if (auto lost = state.ghost->check_durability(processes, config_.quorum_of(fewest_voters)))
    observe(state, std::move(*lost));
}

void Model::observe(State& state, InvariantViolation violation) {
  Ghost& after = store_.ghosts.add(*state.ghost);
  after.observe(std::move(violation));
  state.ghost = &after;
}

// A message that equals one in flight on the same link, or the last heartbeat there, would tell the receiver nothing
// new. It is left out, which keeps the number of states finite.
void Model::send(State& state, Member from, const Output& output) const {
  const core::Link link{from, output.effect.to};
  const std::uint64_t number = ++state.messages_sent;
  std::uint64_t& last_heartbeat = state.last_heartbeat[from][link.to];
  const auto is_same = [&](const InFlightMessage& sent) {
    return sent.fingerprint == output.fingerprint && sent.link == link;
  };
  if (last_heartbeat == output.fingerprint || !state.up(link.to) || std::ranges::any_of(state.in_flight, is_same))
    return;
  if (output.is_heartbeat) last_heartbeat = output.fingerprint;
  state.in_flight.push_back({output.message, output.fingerprint, number, link, output.is_heartbeat});
  if (records_ != nullptr) trace(record_of(core::Kind::send, from, link.to, state.in_flight.back()));
}

// Messages to the node are lost. Its peers learn of the crash after all that it had sent before.
void Model::crash(State& state, Member member, bool has_left) const {
  trace({.kind = core::Kind::crash, .node = member, .left = has_left});
  std::erase_if(state.in_flight, [&](const InFlightMessage& sent) { return sent.link.to == member; });
  for (Member peer = 0; peer < state.size; ++peer) {
    state.last_heartbeat[peer][member] = state.last_heartbeat[member][peer] = 0;
    if (state.up(peer)) state.in_flight.push_back({nullptr, 1, ++state.messages_sent, {member, peer}});
  }
}

void Model::trace(const core::Record& record) const {
  if (records_ != nullptr) records_->on(record);
}

}  // namespace sim
