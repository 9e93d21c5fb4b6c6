// Gives each simulated node its inputs and carries out the effects of its steps.
//
// One step is in progress at a time. An input begins it; run_next() carries out its effects and returns early when a
// record has triggered a `when` fault, so that the fault takes effect between two effects.
//
// Where syncs take time, effects wait until all writes before them are safe: those of their own step and of earlier
// ones. The node takes further inputs meanwhile. Their steps queue up behind the first, and share the next sync.
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "sim/run/world/effect_executor.hpp"
#include "sim/run/world/old_copies.hpp"
#include "sim/run/world/simulated_host.hpp"
#include "sim/run/world/transport.hpp"

namespace sim {

class StepRunner {
 public:
  // REQUIRES: everything given outlives the runner.
  StepRunner(std::vector<SimulatedHost>& hosts, const Scenario& scenario, Timeline& timeline, Transport& transport,
             Recorder& recorder, Devices& devices, OldCopies* copies);

  // Handles a message, a broken connection, a timer, a finished disk sync or the report of a device.
  // REQUIRES: run_next() has nothing left to do.
  void on_event(const Due& due);
  // The same for the next input from TcpMesh. False: there is none.
  bool take_tcp_input();
  // Fetches memory that the coming events will probably need. To be called for each event. Changes nothing.
  void prefetch(std::span<const Due> events) const;
  // Submits an event of a load, now or as soon as the host accepts input. REQUIRES: the process is up.
  void submit(Member member, std::uint32_t load, const core::Submission& submission);
  // The same for a client of a load. Returns the id of the event; null: the node has refused it.
  core::EventId accept(Member member, core::Submission&& submission);
  // Id of the load's newest submission; null while that waits, or when the node has refused it.
  [[nodiscard]] core::EventId newest_submission(std::uint32_t load) const { return newest_[load].id; }

  // The host has a backlog, or accepts input again.
  void resume(Member member) { runnable_.push_back(member); }
  // While it lies, its messages arrive with forged ones behind them.
  void set_liar(Member member, bool lies) { lies ? liars_.insert(member) : liars_.erase(member); }
  // Drops everything that waits at a host whose process has just died.
  void discard_backlog(SimulatedHost& host);
  // Puts the node's next timer into the timeline, unless an earlier wake-up is there already.
  void schedule_wakeup(Member member);
  // Unless one is in progress, or the disk has nothing to sync.
  void begin_sync(Member member);

  // Carries out the step in progress, or begins the next one that a host with a backlog owes.
  enum class Progress : std::uint8_t {
    none,       // nothing is left to do at this instant
    some,       // call again
    node_stops  // the node stops itself or its disk is full: the caller crashes stopping_node() and calls again
  };
  Progress run_next();
  [[nodiscard]] Member stopping_node() const { return batch_.node; }

  // Wake-ups at which at least one timer had run out.
  [[nodiscard]] std::uint64_t timers_fired() const { return timers_fired_; }

 private:
  // The newest submission of a load.
  struct Newest {
    std::uint64_t number = 0;
    core::EventId id;
  };

  [[nodiscard]] core::Instant local_time(const SimulatedHost& host) const { return host.clock.at(timeline_.now()); }
  void on_timer(const Due& due);
  void on_synced(const Due& due);
  void handle_or_queue(const Due& due);
  void handle(SimulatedHost& host, const Due& due);
  void handle(SimulatedHost& host, const QueuedSubmission& submission);
  void handle_next(SimulatedHost& host);
  void fire_timers(SimulatedHost& host);
  void drop(const Due& due);

  SimulatedHost& begin_step(Member member);
  bool begin_backlog_step(Member member);
  bool resume_waiting_step(SimulatedHost& host);
  Progress run_effects();
  void suspend_step(SimulatedHost& host);
  void end_step();

  std::vector<SimulatedHost>& hosts_;
  Timeline& timeline_;
  Transport& transport_;
  Recorder& recorder_;
  Devices& devices_;
  OldCopies* copies_;  // null: no disk goes back
  EffectExecutor executor_;
  const core::Config& group_;
  core::MemberSet liars_;
  std::vector<Newest> newest_;      // by load
  EffectBatch batch_;               // of the step in progress; cleared when there is none
  std::vector<EffectBatch> spare_;  // cleared ones, for their memory
  std::deque<Member> runnable_;     // hosts that may have a backlog to handle
  std::uint64_t timers_fired_ = 0;
};

}  // namespace sim
