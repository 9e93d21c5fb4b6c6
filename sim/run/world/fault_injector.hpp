// Injects the faults of a scenario: at the right time, at the members that they mean then; and ends them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/hardware/machine/active_faults.hpp"
#include "sim/hardware/network/network.hpp"
#include "sim/run/record/recorder.hpp"
#include "sim/run/record/timeline.hpp"
#include "sim/run/world/decision_log.hpp"
#include "sim/run/world/load_clients.hpp"
#include "sim/run/world/machines.hpp"
#include "sim/run/world/resolved_fault.hpp"
#include "sim/run/world/rolling_restart.hpp"

namespace sim {

class FaultInjector {
 public:
  // `decisions`: where to log the injections; null: nowhere. REQUIRES: all but the seed outlive the injector.
  FaultInjector(const Scenario& scenario, std::uint64_t seed, Timeline& timeline, const Network& network,
                Machines& machines, LoadClients& clients, core::RecordSink& records, DecisionLog* decisions);

  // Schedules the first injection of each `at` and `every` fault.
  void schedule();

  // The record that a `when` fault waits for was just written: injects it now, or after its `plus`.
  void on_triggered(const TriggeredFault& triggered);
  // Due::Kind::fault: injects the fault, and schedules the next time of a repeated one.
  void on_due(const Due& due);
  // Due::Kind::heal: the fault's `for` is over.
  void on_expired(const Due& due);

  // The run's time is over, so no further fault begins.
  void stop() { stopped_ = true; }
  // Some fault in force has a `for`, and the last of these ends so soon.
  [[nodiscard]] bool end_within(Duration time) const;

  // At the end of the run: one sentence for each fault that never found a target or was never triggered.
  [[nodiscard]] std::vector<std::string> problems(const Recorder& recorder) const;

 private:
  // The history of one fault of the scenario.
  struct Progress {
    std::uint64_t attempts = 0, injections = 0;
    Member it = core::kNobody;  // `when`: the node whose record triggered it
    bool triggered = false;
    bool cancelled = false;  // a `calm` came first
    std::optional<RollingRestartCourse> rolling;
  };
  // The process that was hit. A later process of the same member is not affected when the fault ends.
  struct Victim {
    Member member = core::kNobody;
    std::uint64_t incarnation = 0;
  };
  // An injection that will end by itself.
  struct Temporary {
    std::uint32_t fault = 0;
    std::size_t injection = 0;  // number among all injections, from 0
    std::vector<Victim> victims;
    std::optional<std::uint32_t> handle;  // of Network or ActiveFaults, depending on the kind of fault
    bool healed = false;                  // `heal: all` has ended it already
    core::Details struck{};
  };

  void inject(std::uint32_t fault);
  // What the fault does now: its action, or the next crash of a rolling restart; nullopt: that has no node left.
  std::optional<Action> present_action(std::uint32_t fault, const std::vector<NodeStatus>& statuses,
                                       TargetResolver& targets);
  void await(std::uint32_t fault, Member member);  // before the next node of a rolling restart
  void schedule_end(std::uint32_t fault, const core::Details& struck, std::optional<std::uint32_t> handle);
  std::optional<std::uint32_t> begin(std::uint32_t fault, const Action& action, ResolvedFault& resolved);
  void end(const Action& action, std::uint32_t handle, const Members& members);
  bool damage(const DiskFault& fault, const Members& members);
  Network::Handle change_links(const LinkChange& change);
  void update_machines(const Members& members);
  void heal_all(const Members& everybody);
  void calm(const Members& members);
  void stop_or_start(const Action& action, const Members& members);
  void revive(const Members& members, bool crashed_too);
  void record(core::Kind kind, std::uint32_t fault, core::Details details);

  const Scenario& scenario_;
  std::uint64_t seed_;
  Timeline& timeline_;
  const Network& network_;
  Machines& machines_;
  LoadClients& clients_;
  core::RecordSink& records_;
  DecisionLog* decisions_;
  ActiveFaults active_faults_;
  std::vector<Progress> progress_;  // by fault
  std::vector<Temporary> temporary_;
  std::size_t injections_ = 0;
  core::Instant last_end_;
  bool stopped_ = false;
  bool calm_ = false;  // after `calm` no fault begins and none ends
};

}  // namespace sim
