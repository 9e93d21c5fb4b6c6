// All members of the simulated group: starts, stops and breaks their processes, clocks and disks when it is told to.
// What the processes do is the business of StepRunner.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/apps/city/city.hpp"
#include "sim/hardware/network/network.hpp"
#include "sim/run/record/recorder.hpp"
#include "sim/run/world/machines.hpp"
#include "sim/run/world/nodes.hpp"
#include "sim/run/world/simulated_desks.hpp"
#include "sim/run/world/step_runner.hpp"

namespace sim {

class Cluster final : public Machines {
 public:
  // `decisions`: where to log how messages travel; null: nowhere.
  // REQUIRES: all but the seed outlive the cluster.
  Cluster(const Scenario& scenario, std::uint64_t seed, Timeline& timeline, Network& network, Recorder& recorder,
          Nodes& nodes, DecisionLog* decisions);

  // Starts the processes of all founders.
  void start_all();
  // See StepRunner.
  void on_event(const Due& due) { steps_.on_event(due); }
  void on_tcp(const Due& due) { transport_.tcp()->on_due(due); }
  bool take_tcp_input() { return steps_.take_tcp_input(); }
  void on_kernel(const Due& due);
  void prefetch(std::span<const Due> events) const { steps_.prefetch(events); }
  // Does the next thing that is left to do at this instant. False: nothing is.
  bool run_next();
  SimulatedDesks* desks() { return desks_ ? &*desks_ : nullptr; }  // null: no load has clients
  // The run is over: ends all processes without a record.
  void stop_all();

  void crash(Member member) override { stop(member, false); }
  void power_off(Member member) override { stop(member, true); }
  void restart(Member member) override;
  void pause(Member member) override;
  void resume(Member member) override;
  void join(Member member) override;
  void leave(Member member) override;
  void remove(Member member) override;
  void operate(Member member, std::uint32_t fault) override;
  void kill_if_terminating(Member member) override;

  Network::Handle change_links(const LinkChange& change) override;
  void set_condition(Member member, const MachineCondition& condition) override;
  void damage_disk(Member member, DiskFault::What how) override;
  bool damage_file(Member member, const DiskFault& fault) override;

  void submit(Member member, std::uint32_t load, const core::Submission& submission) override;
  void block(Member member, const char* reason) override;
  [[nodiscard]] core::EventId newest_submission(std::uint32_t load) const override {
    return steps_.newest_submission(load);
  }
  [[nodiscard]] bool submitted(core::EventId id) const override;
  [[nodiscard]] core::Seq delivered() const override { return recorder_.delivered(); }
  void send(Member member, ClientLine&& line) override { desks_->send(member, std::move(line)); }
  std::vector<MemberLine>& told() override { return desks_->told(); }
  [[nodiscard]] bool is_without_power(Member member) const override { return desks_->is_without_power(member); }

  // State of the applications, as the member shows it to its clients. Null: the group has none, or the member does not
  // answer or knows no leader, so that its clients should try another one.
  [[nodiscard]] const core::CityState* city(Member member) const;

  [[nodiscard]] std::vector<NodeStatus> statuses() const override;
  [[nodiscard]] ProcessState state(Member member) const override { return hosts_[member].status.state; }
  [[nodiscard]] bool present(Member member) const override { return hosts_[member].status.present; }
  [[nodiscard]] std::uint64_t incarnation(Member member) const override { return hosts_[member].incarnation; }
  [[nodiscard]] const SimulatedHost& host(Member member) const { return hosts_[member]; }
  [[nodiscard]] std::uint64_t timers_fired() const { return steps_.timers_fired(); }

 private:
  void start_process(Member member, core::Kind kind);
  void stop(Member member, bool power_off);
  void on_own_stop(Member member);
  void watch_hand_over(Member member);
  void record(core::Kind kind, Member member, bool forgot = false);
  void drop_noticed_copies();  // whenever members may meet anew
  void break_connections(Member dead);

  const Scenario& scenario_;
  Timeline& timeline_;
  Network& network_;
  Recorder& recorder_;
  Nodes& nodes_;
  DecisionLog* decisions_;
  std::optional<LatencyTable> sync_latency_;  // empty: disk syncs take no time
  std::vector<SimulatedHost> hosts_;
  std::unique_ptr<OldCopies> copies_;  // null: no disk of a built-in node goes back
  Transport transport_;
  StepRunner steps_;
  std::optional<SimulatedDesks> desks_;
};

}  // namespace sim
