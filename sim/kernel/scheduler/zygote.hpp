// A program that has loaded its code, with all that the host knows of it.
#pragma once

#include "sim/kernel/scheduler/scheduler.hpp"
#include "sim/kernel/tracee/parked_process.hpp"

namespace tools::program {

class Zygote {
 public:
  // REQUIRES: Scheduler::load_files() has loaded all that it was asked to.
  Zygote(const Machine& machine, core::Instant started)
      : Zygote{*machine.threads.all().front(), machine.clock.now() - started} {}

  // In place of Scheduler::start(), on a new machine. False: there is no copy, and nothing has changed.
  bool start(Machine& machine, Scheduler& scheduler, const LaunchOptions& options);

 private:
  Zygote(const Thread& thread, core::Duration took);

  ParkedProcess process_;
  Inherited inherited_;
  core::Rng random_;
  std::set<std::string_view> refused_;
  Address end_word_;
  int timeless_calls_;
  core::Duration took_, used_;
};

}  // namespace tools::program
