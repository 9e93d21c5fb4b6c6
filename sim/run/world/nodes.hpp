// The nodes of one run, of whatever kind, and what is attached to them. The world knows only this interface; the rest
// of the program asks sim/scenario/node_traits.hpp.
#pragma once

#include <cstdint>
#include <memory>

#include "sim/judge/verdict/undecided.hpp"
#include "sim/run/record/outcome.hpp"
#include "sim/run/world/actor.hpp"
#include "sim/run/world/devices.hpp"
#include "sim/run/world/hardware.hpp"

namespace sim {

struct NodeStart {
  Member member;
  std::uint64_t incarnation;  // from 1
  bool forgot;                // what the member had on its disk is lost
  Disk& disk;                 // outlives the process
};

class Network;
class Recorder;
class Timeline;

// The parts of a run that its nodes use.
struct RunParts {
  Timeline& timeline;
  Network& network;
  Recorder& recorder;
  bool shared_starts = false;   // see Shortcuts
  bool stores_nothing = false;  // likewise
};

class Nodes {
 public:
  virtual ~Nodes() = default;

  // A new process of a member.
  virtual std::unique_ptr<Actor> start(const NodeStart& start) = 0;
  virtual Devices& devices() = 0;                                     // lives as long as this
  virtual Hardware& hardware() = 0;                                   // likewise
  [[nodiscard]] virtual std::string directory() const { return ""; }  // see CommandLauncher
  // Their test has nothing left to do, and the run may end before its time.
  [[nodiscard]] virtual bool done() const { return false; }
  // For the overtime, in this order. REQUIRES: the aftermath outlives the nodes.
  virtual void begin_overtime(const Aftermath& /*aftermath*/) {}
  [[nodiscard]] virtual bool are_starting() const { return false; }  // some server is not ready yet, or keeps ending
  virtual void end_time() {}                                         // judges all that a further request could repair
  virtual bool have_questions() { return false; }                    // their clients, besides those of the judge
  // Their clients make these requests and their own, as far as they are free to.
  virtual void ask(const Questions& /*questions*/) {}
  // The run is over: records what can be known only now.
  virtual void end() {}
  // All processes are gone.
  virtual void add_report(Outcome& /*outcome*/) {}
};

// REQUIRES: all but the seed outlive the nodes.
std::unique_ptr<Nodes> nodes_of(const Scenario& scenario, std::uint64_t seed, const RunParts& run);

}  // namespace sim
