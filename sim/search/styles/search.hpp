// The search for failures of programs and servers: after a probe, the styles of a table take turns. Right programs pass
// all runs, since each has only allowed kinds of fault, and ends all but those that last in the file.
#pragma once

#include "sim/search/random/swarm.hpp"
#include "sim/search/styles/probe.hpp"

namespace sim {

struct ProgramSearch {
  Scenario given;  // from a file, or else with only a program and its test
  FaultKinds kinds = kinds_allowed_by(given);
  Probe probe{};
  bool any_size = false;    // each run draws its nodes
  bool is_variant = false;  // one of several, so its limits may be too tiny to keep up with the load on slow links
};

// The same search and seed always give the same scenario. Its description names its style.
Scenario draw_run(const ProgramSearch& search, std::uint64_t seed);
std::string styles_of(const ProgramSearch& search);  // those that it can use

// A single node has no links, a shared object has no files, and a disk that nobody syncs cannot be slow.
bool can_have_effect(FaultKind kind, const ProgramSearch& search);
// It has an effect even as the only allowed kind. Some show only when a node restarts.
bool can_strike(FaultKind kind, const ProgramSearch& search);
// The duration, or after a flood the time that all requests would take at the usual rate.
Duration busy_time(const Scenario& scenario);

// The scenario with one more fault. With its own seed, it runs as before up to that record, which is of a node.
Scenario strike_at(const ProgramSearch& search, Scenario scenario, const RecordPlace& place, std::uint64_t seed);

// n0, n1 and so on, as with Maelstrom's --node-count.
std::vector<core::MemberInfo> numbered_from_zero(std::size_t count);

}  // namespace sim
