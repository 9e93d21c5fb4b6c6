// Nodes that are programs of others, in place of core::Node: who starts them in a run, and what is around them.
#pragma once

#include <cstdint>
#include <memory>

#include "sim/run/record/program_report.hpp"
#include "sim/run/world/nodes.hpp"
#include "sim/run/world/outside.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

// All programs of one run.
class Programs {
 public:
  virtual ~Programs() = default;
  virtual std::unique_ptr<Actor> start(const NodeStart& start) = 0;
  virtual Outside& outside() = 0;               // lives as long as this
  virtual Hardware& hardware() = 0;             // likewise
  [[nodiscard]] virtual bool done() const = 0;  // see Nodes
  [[nodiscard]] virtual std::string directory() const { return ""; }  // likewise
  [[nodiscard]] virtual bool are_starting() const { return false; }   // likewise
  virtual void end_time() {}                                          // likewise
  // The run is over, and the outside has ended: records what can be known only now.
  virtual void end() = 0;
  // The run is over, and all processes are gone.
  virtual ProgramReport report() = 0;
};

// Several runs may begin at once, in different threads. REQUIRES: the scenario outlives the programs.
class ProgramLauncher {
 public:
  virtual ~ProgramLauncher() = default;
  [[nodiscard]] virtual std::unique_ptr<Programs> begin(const Scenario& scenario, std::uint64_t seed,
                                                        const RunParts& run) const = 0;
};

}  // namespace sim
