// Ctrl-C sets a flag; long work reads it now and then, and stops.
#pragma once

#include <vector>

#include "core/trace/record.hpp"

namespace tools {

// The signals that end a command: SIGINT, SIGTERM, and SIGHUP unless it is ignored, as under `nohup`.
std::vector<int> ending_signals();

// From now on these only set the flag, even if they come more than once (`timeout` sends them
// twice); SIGQUIT still kills the program.
void catch_interrupts();

[[nodiscard]] bool interrupted();

// While it lives, interrupted() is also true for this thread once the time is over. For a run that may never end.
class TimeLimit {
 public:
  explicit TimeLimit(core::Duration real_time);
  ~TimeLimit();
  TimeLimit(const TimeLimit&) = delete;
  TimeLimit& operator=(const TimeLimit&) = delete;
};

// While it lives, Ctrl-C does not reach this thread. For the few runs that it takes to save a result.
class Uninterrupted {
 public:
  Uninterrupted();
  ~Uninterrupted();
  Uninterrupted(const Uninterrupted&) = delete;
  Uninterrupted& operator=(const Uninterrupted&) = delete;
};

struct CutShort {};

// Throws CutShort soon after Ctrl-C, which ends the run.
struct InterruptSink : core::RecordSink {
  void on(const core::Record& record) override { on_time(record.at); }
  void on_time(core::Instant) override {
    if (interrupted()) throw CutShort{};
  }
  [[nodiscard]] bool needs_messages() const override { return false; }
};

}  // namespace tools
