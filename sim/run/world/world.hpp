// One simulated run: owns all its parts and gives them the events of the timeline, one after the other.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>

#include "sim/hardware/network/network.hpp"
#include "sim/run/record/recorder.hpp"
#include "sim/run/record/timeline.hpp"
#include "sim/run/world/cluster.hpp"
#include "sim/run/world/fault_injector.hpp"
#include "sim/run/world/membership.hpp"
#include "sim/run/world/nodes.hpp"
#include "sim/run/world/replay.hpp"
#include "sim/run/world/send_limit.hpp"
#include "sim/run/world/simulated_clients.hpp"
#include "sim/run/world/traffic.hpp"
#include "sim/run/world/workload.hpp"

namespace sim {

class World {
 public:
  // REQUIRES: scenario, sinks and decisions outlive the world.
  World(const Scenario& scenario, std::uint64_t seed, std::span<core::RecordSink* const> sinks, DecisionLog* decisions,
        const Shortcuts& shortcuts = {});
  // Its parts refer to one another.
  World(const World&) = delete;
  World& operator=(const World&) = delete;

  // Runs from time 0 to the scenario's `duration`, that instant included, but for shortcuts and overtime. To be
  // called once.
  Outcome run();

  // The true state, which the facts from the records must match.
  [[nodiscard]] Network& network() { return network_; }
  [[nodiscard]] const SimulatedHost& host(Member member) const { return cluster_.host(member); }

 private:
  class Overtime;

  void play_overtime();
  void run_until(Duration end);
  void run_events(core::Instant end);
  void dispatch(const Due& due);
  void run_pending();
  bool serve_clients();
  [[nodiscard]] bool runs_away() const { return send_limit_ && send_limit_->exceeded(); }

  const Scenario& scenario_;
  Shortcuts shortcuts_;
  Timeline timeline_;
  Network network_;
  std::optional<SendLimit> send_limit_;
  Recorder recorder_;
  std::unique_ptr<Nodes> nodes_;
  Cluster cluster_;
  LoadClients load_clients_;
  FaultInjector faults_;
  Workload workload_;
  MembershipDriver membership_;
  Traffic traffic_;
  std::optional<SimulatedClients> clients_;  // empty: the group has no dispatch
};

}  // namespace sim
