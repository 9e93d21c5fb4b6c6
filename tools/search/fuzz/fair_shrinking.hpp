// Repaired programs and servers must pass a shrunk scenario, with any seed. Those that do nothing must not.
#pragma once

#include <map>

#include "sim/search/shrinking/failure.hpp"

namespace tools {

// If the failure is that something has not happened: the smaller scenario has the same nodes, `run` and `input`, the
// load and time that the rule needs, and no new fault gets in their way.
bool gives_same_chance(const sim::Scenario& given, const sim::Scenario& smaller, const std::string& signature);

// The evidence is a request that the clients have made in overtime. A file is clearer if it lists that request.
bool needs_unwritten_requests(const sim::Scenario& scenario, const sim::Failure& failure);

// Without faults, the nodes of the smaller scenario violate no rule that all nodes keep. Many a program elects nobody
// if it is alone, for example. Takes one or two runs.
bool has_enough_nodes(const sim::Scenario& given, const sim::Scenario& smaller, const std::string& signature);

// Adds what the given scenario tolerates, and that a fault may find no target.
void tolerate_as_before(const sim::Scenario& given, const sim::Failure& failure, sim::Scenario& shrunk);

// Gives up the patterns and expectations that the shrunk run has not met, but for its failure: it may be too short for
// them. All others stay, so that a server that does nothing does not pass.
void excuse_unmet(const sim::Outcome& outcome, const sim::Failure& failure, sim::Scenario& shrunk);

// A file whose faults always find their targets need not tolerate that they do not.
void forget_missed_faults(const sim::Outcome& outcome, sim::Scenario& shrunk);

// Nodes that never give the failure's rule a case to judge must not pass.
void demand_test_of(const sim::Failure& failure, sim::Scenario& saved);

// Watches the shrunk run. If its rules only forbid something, nodes that do nothing would pass it.
class ServerActivity final : public core::RecordSink {
 public:
  void on(const core::Record& record) override { first_.try_emplace(record.kind, record.at); }
  // Then it demands a message, or else a line, if the run had one before its failure.
  void demand_in(sim::Scenario& shrunk, const sim::Failure& failure) const;

 private:
  std::map<core::Kind, core::Instant> first_;
};

}  // namespace tools
