// Random scenarios: one number gives a whole schedule of faults. Each scenario leaves out a random selection of the
// kinds of faults, so that no kind hides the bugs that another one would show (Groce, Zhang, Eide, Chen, Regehr: "Swarm
// Testing", ISSTA 2012).
#pragma once

#include "sim/scenario/scenario.hpp"

namespace sim {

// The same seed always gives the same scenario; any change here changes the meaning of `fuzz --seed N`. A scenario
// begins with a phase of faults, in which only safety is judged. Then comes `calm` for a majority, and time for it to
// elect a leader and deliver everything.
Scenario swarm(std::uint64_t seed);
// The scenario of this seed may aim at rare exchanges of messages. That tests safety, on links too bad for deadlines.
bool aims_at_exchanges(std::uint64_t seed);
// It may have a minority whose links or disks stay bad for long, and no other fault.
bool has_troubled_minority(std::uint64_t seed);
// It may have one of the situations of swarm_long.cpp, and no other fault.
bool is_long_run(std::uint64_t seed);

// Likewise, but most have three nodes, and more faults come in a third of the time. Most errors need no more than that
// (Yuan and others: "Simple Testing Can Prevent Most Critical Failures", OSDI 2014).
Scenario small_swarm(std::uint64_t seed);

// The given scenario with its network, workload and faults changed at random. Most of its expectations are dropped,
// since they describe the one run of the original file. Invariants that the file declares as violated or
// tolerates may be violated.
Scenario vary(const Scenario& scenario, std::uint64_t seed);
Scenario with_general_expectations(Scenario scenario);                       // only that
std::vector<std::string> expectations_not_varied(const Scenario& scenario);  // the keys of those that are dropped

// Removes the `prints` of each `run`, which a right server may miss under other faults. False: none has one.
bool expect_no_output(Scenario& scenario);

// One record of a run: the nth of its kind, from 1.
struct RecordPlace {
  core::Kind kind{};
  std::uint64_t nth = 1;
  core::Instant at;
  std::string type{};  // if given, only records of this type are counted
};

// The scenario with a few more faults. With its own seed, it runs as before up to that record, which is of a node; the
// faults strike then or soon after. REQUIRES: its nodes are built in.
Scenario strike_at(Scenario scenario, const RecordPlace& place, std::uint64_t seed);

// When the faults of a random scenario end; of other scenarios, their duration or the end of their test.
Duration time_of_calm(const Scenario& scenario);

}  // namespace sim
