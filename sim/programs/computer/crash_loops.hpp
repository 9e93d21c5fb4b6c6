// The rule `crash-loop`: under `restart_after`, a server keeps ending soon after its start, up to the end of the run.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/step/effects.hpp"
#include "sim/scenario/faults.hpp"

namespace tools::program {

class CrashLoops final : public core::RecordSink {
 public:
  struct End {
    core::Instant at;
    core::Duration uptime;
    std::string report, signature;  // see EndReport
  };

  explicit CrashLoops(const sim::Scenario& scenario) : scenario_{scenario} {}  // which outlives this

  void on(const core::Record& record) override;
  [[nodiscard]] bool needs_messages() const override { return false; }
  void on_server_end(core::Member node, std::size_t server, End last);
  void end(core::Instant now, core::Effects& out) const;  // of the run

 private:
  struct Loop {
    std::size_t ends = 0;  // while no fault was in force
    core::Duration longest_uptime;
    End last;
  };

  const sim::Scenario& scenario_;
  std::map<sim::FaultEffects, core::Instant> faults_until_;  // that may keep a server from running, by what ends them
  std::map<std::pair<core::Member, std::size_t>, Loop> loops_;
};

}  // namespace tools::program
