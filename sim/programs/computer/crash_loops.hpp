// The rule `crash-loop`: under `restart_after`, a server keeps ending soon after its start, up to the end of the run.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/step/effects.hpp"
#include "sim/judge/facts/run_facts.hpp"
#include "sim/scenario/faults.hpp"

namespace tools::program {

class CrashLoops {
 public:
  struct End {
    core::Instant at;
    core::Duration uptime;
    std::string report, signature;  // see EndReport
  };

  explicit CrashLoops(const sim::RunFacts& run) : run_{run}, scenario_{run.scenario} {}  // which outlives this

  void on_server_end(core::Member node, std::size_t server, End last);
  [[nodiscard]] bool any_goes_on(core::Instant now) const;
  void report(core::Instant now, core::Effects& out);  // each of these, once

 private:
  struct Loop {
    std::size_t ends = 0;  // while no fault was in force
    core::Duration longest_uptime;
    End last;
    bool is_reported = false;
  };

  [[nodiscard]] bool goes_on(const Loop& loop, core::Instant now) const;

  const sim::RunFacts& run_;
  const sim::Scenario& scenario_;
  std::map<std::pair<core::Member, std::size_t>, Loop> loops_;
};

}  // namespace tools::program
