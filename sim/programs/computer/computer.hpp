// One simulated computer, as it lasts through a run, and what all of them share.
#pragma once

#include "sim/judge/verdict/note.hpp"
#include "sim/kernel/disk/disk_layer.hpp"
#include "sim/kernel/sockets/socket_layer.hpp"
#include "sim/kernel/system/ipc_objects.hpp"
#include "sim/kernel/system/listings.hpp"
#include "sim/kernel/system/status_layer.hpp"
#include "sim/kernel/tcp_ip/lan.hpp"
#include "sim/programs/actor/virtual_process.hpp"
#include "sim/programs/computer/computers.hpp"
#include "sim/programs/computer/crash_loops.hpp"
#include "sim/programs/computer/server_plan.hpp"
#include "sim/programs/output/fault_patterns.hpp"
#include "sim/programs/output/observation.hpp"
#include "sim/programs/output/readiness.hpp"

namespace tools::program {

class ServerActor;

struct Site {
  ComputerRun run;
  sim::sockets::Lan lan;
  sim::Observation observer;
  sim::Readiness readiness;
  sim::FaultPatterns& fault_patterns;
  std::size_t printed = 0;                           // bytes, by all servers
  std::map<core::Member, core::Instant> removals{};  // when the newest of each node has begun
  std::map<core::Member, ServerActor*> running{};
  std::set<sim::Note> notes{};          // for the verdict
  std::set<std::size_t> found_files{};  // of `observe.files`
  std::uint64_t checked_outputs = 0;    // by `prints`
  bool missed_output = false;
  std::map<core::Member, std::vector<std::string>> first_input{};  // given at 0 s, and so at each start
  CrashLoops crash_loops{run.parts.recorder.facts()};

  [[nodiscard]] core::Instant now() const { return run.parts.timeline.now(); }
  // For a node that starts now. Null: it runs its setup itself, if it needs one.
  [[nodiscard]] const SetupResult* setup_at_start(core::Member node) const {
    return now() == core::Instant{} && run.setups.contains(node) ? run.setups.at(node).get() : nullptr;
  }
};

// What all programs of a node have in common, servers or not.
ProgramOptions node_options(const ComputerRun& run, core::Member self, NodeDirectory& directory);

class Computer {
 public:
  // REQUIRES: site and disk outlive this.
  Computer(Site& site, core::Member self, sim::Disk& disk);

  // For the next program on it.
  [[nodiscard]] ProgramOptions options_for(const ServerPlan::Command& command, std::uint64_t seed);
  // After a restart ids go on from here, so that a stale pid file names no process.
  void set_next_id(int id) { next_id_ = id; }
  [[nodiscard]] int next_id() const { return next_id_; }
  // After its programs or its stack have done something: passes on what follows from that.
  void settle();

  [[nodiscard]] const ServerPlan& plan() const { return plan_; }
  [[nodiscard]] const std::string& name() const { return site_.lan.subnet().names[self_]; }
  [[nodiscard]] NodeDirectory& directory() { return directory_; }
  [[nodiscard]] DiskLayer& disk() { return disk_; }
  [[nodiscard]] SocketLayer& sockets() { return sockets_; }
  [[nodiscard]] IpcObjects& ipc() { return ipc_; }

 private:
  Site& site_;
  core::Member self_;
  ServerPlan plan_;
  NodeDirectory directory_;
  ServerView view_;
  Listings listings_;
  StatusLayer status_;
  SocketLayer sockets_;
  DiskLayer disk_;
  IpcObjects ipc_;
  std::set<std::string> remarks_;
  int next_id_;
};

}  // namespace tools::program
