// Random scenarios: one number gives a whole schedule of faults. Each scenario leaves out a random selection of the
// kinds of faults, so that no kind hides the bugs that another one would show (Groce, Zhang, Eide, Chen, Regehr: "Swarm
// Testing", ISSTA 2012).
#pragma once

#include "sim/hunt/program_timeout.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

// The same seed always gives the same scenario; any change here changes the meaning of `fuzz --seed N`. A scenario
// begins with a phase of faults, in which only safety is judged. Then comes `calm` for a majority, and time for it to
// elect a leader and deliver everything.
Scenario swarm(std::uint64_t seed);

// Likewise, but most have three nodes, and more faults come in a third of the time. Most errors need no more than that
// (Yuan and others: "Simple Testing Can Prevent Most Critical Failures", OSDI 2014).
Scenario small_swarm(std::uint64_t seed);

// What random tests know of their programs.
struct ProgramTraits {
  Duration timeout = kUsualTimeout;  // the unit of all times
  std::size_t nodes = 0;             // 0: they can be any number
};

// A random test of programs. `programs` names them and what the clients do; its group, network and faults are replaced.
// Nodes crash only if they do so in `programs`. REQUIRES: it has a `test`.
Scenario swarm(const Scenario& programs, std::uint64_t seed, const ProgramTraits& traits = {});

// n0, n1 and so on, as with Maelstrom's --node-count.
std::vector<core::MemberInfo> numbered_from_zero(std::size_t count);

// The given scenario with its network, workload and faults changed at random. Of its expectations only the invariants
// remain, since the others describe the one run of the original file. Invariants that the file declares as violated or
// tolerates may be violated.
Scenario vary(const Scenario& scenario, std::uint64_t seed);

// One record of a run: the nth of its kind, from 1.
struct RecordPlace {
  core::Kind kind{};
  std::uint64_t nth = 1;
  core::Instant at;
};

// The scenario with a few more faults. With its own seed, it runs as before up to that record, which is of a node; the
// faults strike then or soon after. REQUIRES: it has no `test`.
Scenario strike_at(Scenario scenario, const RecordPlace& place, std::uint64_t seed);

// When the faults of a random scenario end; of other scenarios, their duration.
Duration time_of_calm(const Scenario& scenario);

}  // namespace sim
