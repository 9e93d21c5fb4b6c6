// The cars, ambulances and hospitals of a live run: processes that play clients as `bellwether client` does. They know
// the addresses of all nodes. No fault reaches them, but the scenario may switch one off for a while.
#pragma once

#include <string>
#include <vector>

#include "net/mesh/sockets.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/live/client/client_options.hpp"
#include "tools/live/emulator/child_process.hpp"

namespace tools {

class ClientProcesses {
 public:
  // REQUIRES: the scenario outlives the processes.
  ClientProcesses(const sim::Scenario& scenario, std::uint64_t seed, const net::Addresses& servers);

  // Starts and kills processes so that those run which the scenario has at this time of the run. Throws
  // std::system_error if a process cannot be started.
  void update(core::Duration since_start);

 private:
  // A fleet of clients, or a single one.
  struct Process {
    ClientOptions options{};
    core::Duration from{};  // when it starts first
    ChildProcess process{};
  };

  void add(const std::string& type, std::uint32_t count, ClientOptions options);
  [[nodiscard]] bool is_away(const std::string& who, core::Duration since_start) const;

  const sim::Scenario& scenario_;
  std::vector<Process> processes_;
};

}  // namespace tools
