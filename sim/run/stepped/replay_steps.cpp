#include "sim/run/stepped/replay_steps.hpp"

#include <algorithm>
#include <string>

#include "sim/run/record/recorder.hpp"
#include "sim/run/stepped/model.hpp"

namespace sim {
namespace {

using Kind = Step::Kind;

// Whether the judge or a node has recorded a violation.
struct ViolationSeen : core::RecordSink {
  bool any = false;
  void on(const core::Record& record) override { any = any || record.kind == core::Kind::violation; }
};

std::vector<core::RecordSink*> joined(std::span<core::RecordSink* const> sinks, core::RecordSink* last) {
  std::vector<core::RecordSink*> all{sinks.begin(), sinks.end()};
  all.push_back(last);
  return all;
}

class StepReplay {
 public:
  StepReplay(const Scenario& scenario, std::uint64_t seed, std::span<core::RecordSink* const> sinks)
      : scenario_{scenario},
        model_{scenario.group, unlimited(), seed, Remember::no},
        sinks_{joined(sinks, &violation_seen_)},
        recorder_{scenario, timeline_, sinks_} {
    recorder_.begin_command(seed);
  }
  StepReplay(const StepReplay&) = delete;
  StepReplay& operator=(const StepReplay&) = delete;

  Outcome run() {
    state_ = model_.initial_state(&recorder_);
    for (const PlannedStep& planned : scenario_.steps) {
      pass_time();
      take(planned.step);
      if (state_.ghost->violation()) {
        report(*state_.ghost->violation(), planned.step.node);
        break;
      }
    }
    pass_time();
    Outcome outcome = recorder_.end(recorder_.count(core::Kind::send) + recorder_.count(core::Kind::recv) + fired_, {});
    if (skipped_ > 0)
      outcome.judgement.notes.push_back(
          {std::to_string(skipped_) + " of " + std::to_string(scenario_.steps.size()) + " steps could not be taken"});
    return outcome;
  }

 private:
  void pass_time() {
    Due none;
    timeline_.next(timeline_.now() + kPerStep, none);
  }

  void take(const Step& step) {
    if (!is_enabled(state_, step)) {
      ++skipped_;
      return;
    }
    fired_ += step.kind == Kind::fire ? 1 : 0;
    const State before = state_;
    state_ = model_.apply(before, step, &recorder_);
    record_drops(before, step);
    model_.forget_all_but({&state_, 1});
  }

  // Messages that the step loses, and those in flight to a node that it crashes.
  void record_drops(const State& before, const Step& step) {
    const bool crashed = before.up(step.node) && !state_.up(step.node);
    const InFlightMessage* oldest = concerns_message(step.kind) ? before.oldest({step.peer, step.node}) : nullptr;
    if (step.kind == Kind::lose) record_drop(*oldest, lost_);
    for (Member from = 0; crashed && from < before.size; ++from)
      for (const InFlightMessage& sent : before.in_flight)
        if (sent.link == core::Link{from, step.node} && !(step.kind == Kind::deliver && &sent == oldest))
          record_drop(sent, down_);
  }

  void record_drop(const InFlightMessage& sent, const core::Details& reason) {
    const auto [from, to] = sent.link;
    if (sent.message == nullptr) return;
    core::Record drop{
        .kind = core::Kind::drop, .type = sent.message->type(), .node = to, .peer = from, .number = sent.number};
    drop.more = &reason;
    recorder_.on(drop);
  }

  void report(const InvariantViolation& violation, Member node) {
    if (violation_seen_.any) return;
    const core::Details details{.text = violation.invariant, .detail = violation.detail, .nodes = {}, .closed = {}};
    core::Record record{.kind = core::Kind::violation, .node = node};
    record.more = &details;
    recorder_.on(record);
  }

  const Scenario& scenario_;
  const core::Details lost_{.text = "lost", .detail = {}, .nodes = {}, .closed = {}};
  const core::Details down_{.text = "down", .detail = {}, .nodes = {}, .closed = {}};
  Model model_;
  State state_;
  Timeline timeline_;
  ViolationSeen violation_seen_;
  std::vector<core::RecordSink*> sinks_;
  Recorder recorder_;
  std::size_t skipped_ = 0;
  std::uint64_t fired_ = 0;
};

}  // namespace

Outcome replay_steps(const Scenario& scenario, std::uint64_t seed, std::span<core::RecordSink* const> sinks) {
  return StepReplay(scenario, seed, sinks).run();
}

}  // namespace sim
