// The transition function of the explorer: what each step does to a small group of real nodes. Time is abstract:
// messages take none, timers run out whenever they can, and suspicion is a choice.
#pragma once

#include <span>
#include <vector>

#include "sim/run/stepped/enabled_steps.hpp"

namespace sim {

// Whether steps of a process that were taken before are looked up. Their records are not all kept.
enum class Remember : bool { no, yes };

// A step that is about to be taken.
struct Pending {
  Input input;
  core::Digest key{};  // in Index::transitions
  Transition known{};  // null: not known, or not looked up
};

class Model {
 public:
  // `shared`: what other models have learnt, to look up there, too; it may be null.
  // REQUIRES: config and `shared` outlive the model; at most kMost members, all founders.
  static constexpr std::size_t kMost = kMostExplored;
  Model(const core::Config& config, const Bounds& bounds, std::uint64_t seed, Remember remember,
        const Index* shared = nullptr);

  // All nodes know each other, the highest leads epoch 1, and nothing is in flight. Searches begin here.
  // `records`, here and below: gets the records; null: nobody does. REQUIRES: null, or Remember::no.
  State initial_state(core::RecordSink* records = nullptr);

  // The state after a step. REQUIRES: is_enabled(state, step).
  State apply(State state, const Step& step, core::RecordSink* records = nullptr);
  // The same, but if a check of the program fails, returns a state with a violation of `check`.
  State apply_checked(State state, const Step& step);
  // The same in place, in three parts. Each fetches the memory that the next will need: do something else between them.
  [[nodiscard]] Pending announce(const State& state, const Step& step) const;
  void look_up(const State& state, Pending& pending) const;
  void take_checked(State& state, const Pending& pending);
  // After a step: see Reaction::crash_points.
  [[nodiscard]] std::span<const std::uint8_t> crash_points() const { return crash_points_; }

  // No node has promised an epoch above Bounds::epochs.
  [[nodiscard]] bool within_bounds(const State& state) const;

  // The number of processes that it owns.
  [[nodiscard]] std::size_t processes() const { return store_.processes.size(); }
  // Moves what it has learnt since the last call to `shared`.
  void tell(Index& shared) { shared.take_from(own_); }
  // These states, whichever model made them, belong to this one from now on. All others that it has made, and the
  // indexes that it has told, must not be used any more.
  void forget_all_but(std::span<State> states);

 private:
  void send_heartbeats(State& state);
  void deliver_all(State& state);
  void take(State& state, const Step& step) { take(state, announce(state, step)); }
  void take(State& state, const Pending& pending);
  void take_message(State& state, const Step& step) const;
  void react(State& state, const Pending& pending);
  Transition transition(const Outline& process, const Pending& pending);
  Transition compute(const Outline& process, const Input& input);
  void observe(State& state, const Reaction& reaction);
  void observe(State& state, InvariantViolation violation);
  void send(State& state, core::Member from, const Output& output) const;
  void crash(State& state, core::Member member, bool has_left) const;
  void trace(const core::Record& record) const;
  template <class Value>
  const Value* find(DigestMap<Value> Index::*map, const core::Digest& key) const;

  const core::Config& config_;
  Bounds bounds_;
  Remember remember_;
  ProcessRunner runner_;
  Store store_;
  Index own_;
  const Index* shared_;
  std::span<const std::uint8_t> crash_points_;
  core::RecordSink* records_ = nullptr;
};

}  // namespace sim
