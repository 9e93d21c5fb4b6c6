// Runs a scenario with real processes in real time. Nodes, sockets, clocks and disks are real. Faults, workload and the
// judgement come from the same code as in the simulator.
#pragma once

#include <filesystem>
#include <span>

#include "net/wire/frames.hpp"
#include "sim/run/world/replay.hpp"

namespace tools {

struct LiveRunOptions {
  const sim::Scenario* scenario = nullptr;
  std::uint64_t seed = 1;
  std::filesystem::path folder;  // for the data and the recordings of the nodes. It exists and is empty.
  net::Form form = net::Form::binary;
};

// Each of `sinks` gets all records in the order of time; an exception that it throws ends the run. The notes of the
// judgement name the faults that were applied late. Throws std::runtime_error if a process cannot be started, and
// CutShort after Ctrl-C. No process outlives the call.
sim::Outcome run_live(const LiveRunOptions& options, std::span<core::RecordSink* const> sinks);

}  // namespace tools
