// The transition function of the explorer: what each step does to a small group of real nodes. Time is abstract:
// messages take none, timers run out whenever they can, and suspicion is a choice.
#pragma once

#include <vector>

#include "sim/explore/draft.hpp"
#include "sim/explore/enabled_steps.hpp"

namespace sim {

// Writes the records of a model's steps, if somebody wants them.
class StepTrace {
 public:
  void to(core::RecordSink* records) { records_ = records; }
  [[nodiscard]] core::RecordSink* sink() const { return records_; }
  void on(core::Record record) const;
  void on_submit(core::Member member, const core::Event& event) const;
  void on_message(core::Kind kind, core::Member node, core::Member peer, const InFlightMessage& sent) const;

 private:
  core::RecordSink* records_ = nullptr;
};

class Model {
 public:
  // REQUIRES: config outlives the model; at most kMost members, all founders.
  static constexpr std::size_t kMost = kMostExplored;
  Model(const core::Config& config, const Bounds& bounds, std::uint64_t seed);

  // All nodes have just started and know of no other. `records`, here and below: gets the records; null: nobody does.
  State cold_start(core::RecordSink* records = nullptr);
  // All nodes know each other, the highest leads epoch 1, and nothing is in flight. Searches begin here.
  State initial_state(core::RecordSink* records = nullptr);

  // The state after a step. REQUIRES: is_enabled(state, step).
  State apply(const State& state, const Step& step, core::RecordSink* records = nullptr);
  // The same, but if a check of the program fails, returns a state with a violation of `check`.
  State apply_checked(const State& state, const Step& step);
  // The same in place.
  void take_checked(Draft& draft, const Step& step);
  // After a step: the numbers of effects after which a crash could have cut the step short, ascending.
  [[nodiscard]] const std::vector<std::uint8_t>& crash_points() const { return crash_points_; }

  // No node has promised an epoch above Bounds::epochs.
  [[nodiscard]] bool within_bounds(const State& state) const;

 private:
  void advance(State& state, const Step& step) { state = apply(state, step, trace_.sink()); }
  void take(Draft& draft, const Step& step);
  void send_heartbeats(State& state);
  void deliver_all(State& state);
  void take_step(State& next, const Step& step, Process& process);
  void receive(State& next, const Step& step, Process& process);
  void submit(State& next, Process& process, core::Member member);
  void run_effects(State& next, const Step& step, Process& process);
  bool execute(State& next, const Step& step, Process& process, const core::Effects& of, const core::Effect& effect,
               const InFlightMessage& message);
  const InFlightMessage& message_of(core::Effects& effects, const core::Effect& effect);
  void hold_effects(State& next, const Step& step, Process& process);
  void sync(State& next, const Step& step, Process& process);
  void send(State& next, core::Member from, core::Member to, const InFlightMessage& sent);
  bool on_fact(State& next, const core::Record& fact, Process& process);
  void crash(State& next, core::Member member, Process& process);
  void start(State& next, core::Member member, Process& process);
  void classify_timers(const core::Timers& before, Process& process, const Step& step) const;

  const core::Config& config_;
  Bounds bounds_;
  std::uint64_t seed_;
  core::Effects effects_;
  std::vector<std::uint8_t> crash_points_;
  std::size_t executed_ = 0;               // effects of the present step
  bool wrote_ = false;                     // records or facts were among them
  std::vector<InFlightMessage> messages_;  // of the present step, by their index in its effects
  InFlightMessage no_message_;
  StepTrace trace_;
};

}  // namespace sim
