// The nodes of a live run: one process for each on this machine, and what faults do to them for real.
#pragma once

#include <string>
#include <vector>

#include "net/mesh/sockets.hpp"
#include "sim/run/record/recorder.hpp"
#include "sim/run/world/machines.hpp"
#include "tools/live/emulator/child_process.hpp"
#include "tools/live/emulator/control_messages.hpp"
#include "tools/live/emulator/environment_change.hpp"
#include "tools/live/emulator/live_lamps.hpp"
#include "tools/live/emulator/live_run.hpp"
#include "tools/live/emulator/trace_merger.hpp"

namespace tools {

class LiveCluster final : public sim::Machines, private NodeOutputListener {
 public:
  // `addresses`: where the nodes listen, by member. REQUIRES: all arguments outlive the cluster.
  LiveCluster(const LiveRunOptions& run, const net::Addresses& addresses, sim::Network& network, SharedMemoryLog& log,
              TraceMerger& records, LiveLamps& lamps, sim::Recorder& recorder);
  // Kills all processes.
  ~LiveCluster();

  // Starts the founders. The run's time begins when all of them are ready.
  void start_all();
  // Reads what the nodes have written, sends what they had no room for, moves the lamps on, and records which processes
  // have ended by themselves.
  void poll();

  void crash(core::Member member) override;
  void power_off(core::Member member) override;
  void restart(core::Member member) override;
  void pause(core::Member member) override;
  void resume(core::Member member) override;
  void join(core::Member member) override { restart(member); }
  void leave(core::Member member) override { send_control(member, LeaveGroup{}); }
  void remove(core::Member member) override;
  void operate(core::Member member, std::uint32_t fault) override;
  void kill_if_terminating(core::Member member) override;
  sim::Network::Handle change_links(const sim::LinkChange& change) override;
  void set_condition(core::Member member, const sim::MachineCondition& condition) override;
  void damage_disk(core::Member member, sim::DiskFault::What how) override;
  void submit(core::Member member, std::uint32_t load, const core::Submission& submission) override;
  void block(core::Member member, const char* reason) override;
  [[nodiscard]] core::EventId newest_submission(std::uint32_t load) const override { return newest_[load].id; }
  [[nodiscard]] bool submitted(core::EventId id) const override;
  [[nodiscard]] core::Seq delivered() const override { return delivered_; }
  void send(core::Member member, sim::ClientLine&& line) override { send_control(member, std::move(line)); }
  std::vector<sim::MemberLine>& told() override { return told_; }
  [[nodiscard]] bool is_without_power(core::Member member) const override { return nodes_[member].is_without_power; }
  [[nodiscard]] std::vector<sim::NodeStatus> statuses() const override;
  [[nodiscard]] sim::ProcessState state(core::Member member) const override { return nodes_[member].status.state; }
  [[nodiscard]] bool present(core::Member member) const override { return nodes_[member].status.present; }
  [[nodiscard]] std::uint64_t incarnation(core::Member member) const override { return nodes_[member].incarnation; }

  // Processes that ended unexpectedly, as sentences.
  [[nodiscard]] const std::vector<std::string>& problems() const { return problems_; }

 private:
  struct Node {
    sim::NodeStatus status;
    ChildProcess process;
    std::uint64_t incarnation = 0;  // how many processes it has had
    bool damaged = false;           // its next process damages the stored state before it reads it
    sim::MachineCondition condition;
    core::EventId submitted;  // of its newest `submit` record
    bool is_without_power = false;
    core::Instant kill_at = core::Instant::never();  // after SIGTERM
  };
  // The newest submission of a load.
  struct Newest {
    std::uint64_t ticket = 0;
    core::EventId id;
  };

  void on_record(core::Record& record) override;
  void on_lamp_command(const core::LampCommand& command) override;
  void on_member_line(sim::MemberLine line) override { told_.push_back(std::move(line)); }
  void reset_connections(core::Member member);
  void send_control(core::Member member, const ControlMessage& message);
  void start(core::Member member);
  void let_restarted_go();
  void kill(core::Member member);
  void on_exit(core::Member member, int status);
  void record_end(core::Member member, bool left, core::Instant since);
  void write_change(const EnvironmentChange& change);

  const LiveRunOptions& run_;
  const sim::Scenario& scenario_;
  const net::Addresses& addresses_;
  sim::Network& network_;
  SharedMemoryLog& log_;
  TraceMerger& records_;
  LiveLamps& lamps_;
  sim::Recorder& recorder_;
  std::vector<Node> nodes_;
  std::vector<core::Member> restarted_;  // their processes wait for kGo, which must be the first that they read
  std::vector<Newest> newest_;  // by load
  std::uint64_t ticket_ = 0;    // of the newest submission
  core::Seq delivered_ = 0;
  std::vector<sim::MemberLine> told_;
  std::vector<std::string> problems_;
};

}  // namespace tools
