// What one run shows of programs or servers that a search knows nothing else about.
#pragma once

#include "sim/search/shrinking/failure.hpp"
#include "sim/search/styles/fault_kinds.hpp"

namespace sim {

// A kind of record at which a fault can strike, and how often the probe had it. A rare one marks a rare change.
struct Moment {
  When when;
  std::uint64_t count = 0;
};
using Moments = std::vector<Moment>;  // the rarest first

// How the probe has failed, and a run that should repeat that and that right programs pass.
struct ProbeFinding {
  Failure failure;
  Scenario run;
};

struct Probe {
  // How long a node waits before it acts by itself. A fault that is much shorter goes unnoticed, and one that is much
  // longer wastes time. So it is the unit of all times.
  Duration timeout = Duration::s(1);
  Duration ready_by{};                // see TestLoad
  Duration serves_by{};               // of servers: they are ready, and have answered a request
  Moments messages{};                 // that arrived, by type; packets also by size
  Moments answers{};                  // that acknowledge a change
  Moments lines{};                    // by their words
  Moments calls{}, recovery_calls{};  // that change the disk, by type and file: under load, and after a restart
  Moments start_calls{};              // likewise, of the first start
  Duration set_up_by{};               // see TestLoad
  std::int64_t sends_per_second = 0;  // under load
  std::int64_t work_per_request = 0;  // messages and calls under load, for each request
  std::string warning{};              // why `timeout` may be too short, or empty
  std::optional<ProbeFinding> finding{};

  [[nodiscard]] bool saw_syncs() const;
};

// Runs the load without faults. When no request is open, it isolates the leader, if that is observed, to time a
// failover. Then it cuts all nodes off from each other: what they send shows their timers. It restarts them, if
// that is allowed, and times two more failovers. REQUIRES: the scenario has a test that can run.
Probe probe_programs(const Scenario& given, const FaultKinds& kinds);
Scenario probe_run(const Scenario& given, const FaultKinds& kinds);  // which that runs

// For all lines or files that differ only in their numbers.
std::string line_pattern(std::string_view line);
std::string file_pattern(std::string_view file);

}  // namespace sim
