// A repaired server must pass a shrunk scenario.
#pragma once

#include <map>

#include "sim/hunt/failure.hpp"

namespace tools {

// For such a failure: the smaller scenario has the same `run` and `input`, and no new fault gets in their way.
bool gives_same_chance(const sim::Scenario& given, const sim::Scenario& smaller, const std::string& signature);

// Adds what the given scenario tolerates, and that no leader has to step down.
void tolerate_as_before(const sim::Scenario& given, const sim::Failure& failure, sim::Expect& expect);

// Gives up the patterns and expectations that the shrunk run has not met, but for its failure: it may be too short for
// them. All others stay, so that a server that does nothing does not pass.
void excuse_unmet(const sim::Outcome& outcome, const sim::Failure& failure, sim::Scenario& shrunk);

// Watches the shrunk run. If its rules only forbid something, servers that do nothing would pass it.
class ServerActivity final : public core::RecordSink {
 public:
  void on(const core::Record& record) override { first_.try_emplace(record.kind, record.at); }
  // Then it demands a packet, or else a line, if the run had one before its failure.
  void demand_in(sim::Scenario& shrunk, const sim::Failure& failure) const;

 private:
  std::map<core::Kind, core::Instant> first_;
};

}  // namespace tools
