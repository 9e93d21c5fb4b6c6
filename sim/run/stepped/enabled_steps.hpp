// The steps that can be taken in a state, and which of them commute.
#pragma once

#include <vector>

#include "sim/run/stepped/state.hpp"
#include "sim/scenario/step.hpp"

namespace sim {

// Appends all steps that can be taken, in a fixed order. A step that can be cut short by a crash is listed once, as a
// whole; Model::crash_points() tells where it can be cut.
void enabled_steps(const State& state, std::vector<Step>& out);

[[nodiscard]] bool is_enabled(const State& state, const Step& step);

// The new value of State::least_rank in `next`, the state that `step` has led to. It still has the old value.
[[nodiscard]] std::uint8_t least_rank_after(const Step& step, const State& next);

// Two arrivals at different nodes, or immediate timers of different nodes, commute, unless one of them takes a message
// from a link on which the other one sends. Other timers wait until no message is in flight, which any step may change;
// and external events use up the bounds. So these commute with nothing.
constexpr bool commute(const Step& a, const Step& b) {
  const bool a_receives = a.kind == Step::Kind::deliver && a.peer == b.node;
  const bool b_receives = b.kind == Step::Kind::deliver && b.peer == a.node;
  return a.node != b.node && !a_receives && !b_receives;
}

}  // namespace sim
