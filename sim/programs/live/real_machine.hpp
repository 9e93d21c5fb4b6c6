// What the processes of a live node share, until its power or its disk is lost. They all end with it, and with this
// process.
#pragma once

#include "sim/programs/live/node_root.hpp"
#include "sim/programs/live/port.hpp"

namespace tools::live {

class RealMachine {
 public:
  // Without a port it has no namespaces, and is only a group of processes. REQUIRES: the port outlives this.
  RealMachine(const std::string& name, pid_t last_id, const RootPlan& plan, const Port* port);
  ~RealMachine();  // REQUIRES: the processes that have entered it are reaped
  RealMachine(const RealMachine&) = delete;
  RealMachine& operator=(const RealMachine&) = delete;

  // The two first steps of a Child that is to run on it.
  void enter() const;
  void prepare() const;

  // Daemons too. After SIGKILL it waits until all are gone.
  void signal_all(int signal);
  // The id of its newest process or thread, as of the last signal_all().
  [[nodiscard]] pid_t last_id() const { return last_id_; }
  // False after a SIGKILL for a mere group, or when the node has got a new directory.
  [[nodiscard]] bool is_usable() const;

 private:
  const Port* port_;
  pid_t last_id_;
  std::filesystem::path directory_;
  Descriptor open_directory_;
  Channel control_;
  Child first_;  // process 1, or the leader of the group
  bool killed_ = false;
};

}  // namespace tools::live
