// Runs an unmodified program (Python, Node.js, Ruby, C++, Go) under virtual time: its clocks, sleeps and timeouts
// follow the simulation, its threads run one at a time, and its random numbers come from a seed. So a run can be
// repeated.
//
// Linux on x86-64 only; elsewhere virtual_time_problem() says so. The program runs as the user, not in a sandbox: its
// files, sockets and the processor's model are those of this machine, unless layers simulate them.
#pragma once

#include "sim/programs/actor/node_process.hpp"

namespace tools {

// Belongs to the host thread that created it: all calls must come from there (a rule of ptrace). Any number of them
// can share a thread, and threads do not disturb each other.
class VirtualProcess final : public NodeProcess {
 public:
  explicit VirtualProcess(const ProgramOptions& options);  // throws ProgramError
  ~VirtualProcess() override;
  VirtualProcess(const VirtualProcess&) = delete;
  VirtualProcess& operator=(const VirtualProcess&) = delete;

  void set_wall_clock(core::Duration ahead) override;
  void write_line(std::string line) override;
  void run_machine(core::Instant now) override;
  std::vector<std::string> take_printed() override;
  [[nodiscard]] bool has_run() const override;
  [[nodiscard]] bool has_flood() const override;
  [[nodiscard]] int next_id() const override;
  std::vector<std::string> take_all_printed() override;
  [[nodiscard]] bool has_unfinished_line() const override;
  [[nodiscard]] bool waits_for_input() const override;
  void terminate() override;
  [[nodiscard]] core::Instant next_wakeup() const override;
  [[nodiscard]] std::optional<End> ended() const override;
  std::vector<LogLine> take_log() override;
  [[nodiscard]] std::vector<std::string> warnings() const override;

 private:
  class Host;
  std::shared_ptr<Host> host_;
  program::Program* program_ = nullptr;
};

// From now on, a program is stopped when one of its processes has more resident memory. 0: there is no limit.
void limit_memory_of_programs(std::uint64_t bytes);

// Names what this machine refuses, and what to do about it; "" if programs can run.
std::string virtual_time_problem();

}  // namespace tools
