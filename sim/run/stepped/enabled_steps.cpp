#include "sim/run/stepped/enabled_steps.hpp"

#include <algorithm>
#include <bit>

namespace sim {
namespace {

using core::Member;

// External events are ranked by kind, then node, then peer. If several come while the group is at rest, their order
// makes no difference except for the order of the messages that they cause. So only ascending ranks are tried. 0: none.
std::uint8_t rank_of(const Step& step) {
  const auto rank = [&](int kind) {
    return static_cast<std::uint8_t>(1 + (kind * 4 + step.node) * 4 + (step.peer == core::kNobody ? 0 : step.peer));
  };
  switch (step.kind) {
    case Step::Kind::hang:
      return rank(0);
    case Step::Kind::suspect:
      return rank(1);
    case Step::Kind::submit:
      return rank(2);
    case Step::Kind::leave:
      return rank(3);
    case Step::Kind::crash:
      return rank(4);
    case Step::Kind::restart:
    case Step::Kind::replace:
      return rank(5);
    default:
      return 0;
  }
}

// As in a live group: the present leader has delivered that the member has no vote, and gives it none.
bool has_free_place(const State& state, Member member) {
  if (state.processes[member]->process->is_newcomer) return false;
  std::uint32_t newest = 0;
  for (Member node = 0; node < state.size; ++node) newest = std::max(newest, state.processes[node]->promised);
  for (Member node = 0; node < state.size; ++node) {
    if (!state.up(node) || state.node(node).role() != core::Role::leader || state.node(node).epoch() != newest)
      continue;
    const core::ReplicatedLog& log = state.node(node).parts().log;
    return !log.voters().has(member) && log.voters().since() <= log.delivered();
  }
  return false;
}

void add_external(const State& state, std::vector<Step>& out) {
  using Kind = Step::Kind;
  const auto add = [&](const Step& step) {
    if (state.left.anytime || rank_of(step) >= state.least_rank) out.push_back(step);
  };
  for (Member node = 0; node < state.size; ++node) {
    if (!state.up(node)) {
      add({.kind = Kind::restart, .node = node});
      if (state.left.replace && has_free_place(state, node)) add({.kind = Kind::replace, .node = node});
      continue;
    }
    for (Member peer = 0; peer < state.size; ++peer)
      if (peer != node && state.left.allow(&Bounds::suspicions) && (state.processes[node]->suspected >> peer & 1) == 0)
        add({.kind = Kind::suspect, .node = node, .peer = peer});
    if (state.left.allow(&Bounds::hangs) && !state.processes[node]->disk_hangs) add({.kind = Kind::hang, .node = node});
    if (state.left.allow(&Bounds::submits)) add({.kind = Kind::submit, .node = node});
    if (state.left.allow(&Bounds::leaves)) add({.kind = Kind::leave, .node = node});
    if (state.left.allow(&Bounds::crashes)) add({.kind = Kind::crash, .node = node});
  }
}

// Every timeout is longer than any message takes. So a timer runs out only when no message is in flight, unless it was
// set to run out at once. One that waits longer than a heartbeat interval runs out only when all nodes are informed.
TimerSet timers_that_can_fire(const Outline& process, bool quiet, bool informed) {
  if (informed) return process.timers;
  return static_cast<TimerSet>(process.immediate_timers | (quiet ? process.timers & ~process.slow_timers : 0));
}

// If messages arrive in the order of sending, heartbeats that carry news are sent one after the other, by member.
void add_timers(const State& state, bool quiet, bool informed, std::vector<Step>& out) {
  bool heartbeat = false;
  for (Member node = 0; node < state.size; ++node) {
    for (unsigned left = timers_that_can_fire(*state.processes[node], quiet, informed); left != 0; left &= left - 1) {
      const auto timer = static_cast<core::Timer>(std::countr_zero(left));
      if (timer == core::Timer::heartbeat && !informed && state.left.late != Bounds::kAny) {
        if (heartbeat || !state.has_news(node)) continue;
        heartbeat = true;
      }
      out.push_back({.kind = Step::Kind::fire, .node = node, .timer = timer});
    }
  }
}

// What can happen to the oldest message of a link.
void add_arrivals(const State& state, const InFlightMessage& oldest, std::vector<Step>& out) {
  using Kind = Step::Kind;
  const Bounds& left = state.left;
  const auto add = [&](Kind kind) { out.push_back({.kind = kind, .node = oldest.link.to, .peer = oldest.link.from}); };
  add(Kind::deliver);
  if (left.allow(&Bounds::late) && left.late != Bounds::kAny) add(Kind::delay);
  if (oldest.message == nullptr) return;
  if (left.allow(&Bounds::losses)) add(Kind::lose);
  if (left.allow(&Bounds::duplicates)) add(Kind::duplicate);
}

void add_all_arrivals(const State& state, std::vector<Step>& out) {
  for (Member node = 0; node < state.size; ++node)
    for (Member peer = 0; peer < state.size; ++peer)
      if (const InFlightMessage* oldest = state.oldest({peer, node})) add_arrivals(state, *oldest, out);
}

}  // namespace

void enabled_steps(const State& state, std::vector<Step>& out) {
  const bool in_order = state.left.late != Bounds::kAny, quiet = state.quiet();
  if (state.least_rank != State::kNoExternal) add_external(state, out);
  const std::size_t before = out.size();
  if (in_order) add_timers(state, false, false, out);  // immediate timers come before messages
  if (out.size() > before) return;
  if (in_order && !quiet) return add_arrivals(state, state.in_flight.front(), out);
  if (!quiet) add_all_arrivals(state, out);
  const std::size_t arrivals = out.size();
  for (Member node = 0; node < state.size; ++node)
    if (state.processes[node]->disk_hangs) out.push_back({.kind = Step::Kind::sync, .node = node});
  if (in_order && out.size() > arrivals) return;  // timeouts are longer than a hang, too
  add_timers(state, quiet, quiet && state.all_informed(), out);
}

bool is_enabled(const State& state, const Step& step) {
  Step whole = step;
  whole.cut = 0;
  // External events that the step uses up besides the crash that cuts it.
  const bool internal =
      step.kind == Step::Kind::deliver || step.kind == Step::Kind::fire || step.kind == Step::Kind::sync;
  const unsigned own = internal ? 0 : 1;
  if (step.cut > 0 && (state.left.crashes == 0 || state.left.together <= own)) return false;
  std::vector<Step> steps;
  enabled_steps(state, steps);
  return std::find(steps.begin(), steps.end(), whole) != steps.end();
}

std::uint8_t least_rank_after(const Step& step, const State& next) {
  if (next.left.anytime) return 0;
  if (const std::uint8_t rank = rank_of(step); rank != 0)
    return next.least_rank == State::kNoExternal ? State::kNoExternal : rank;
  return next.at_rest() ? 0 : State::kNoExternal;
}

}  // namespace sim
