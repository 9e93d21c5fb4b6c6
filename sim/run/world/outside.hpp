// What a group of programs talks to besides each other: clients, and services such as a key-value store. All of it is
// one state machine without a clock: it gets inputs, each with the time, and says what it wants to send, what to write
// into the trace, and when to be asked again. Faults do not strike it. The world carries its lines to the nodes, and
// gives it theirs.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/trace/record.hpp"
#include "sim/judge/verdict/undecided.hpp"

namespace sim {

class Outside {
 public:
  virtual ~Outside() = default;

  // A line for a node. It arrives after `delay`, and is lost if the node's process is down then.
  struct Line {
    core::Member to = core::kNobody;
    std::string text;  // without a line end
    core::Duration delay{};
  };
  // For the trace. The world adds the time, and makes the record point to the rest.
  struct Fact {
    core::Record record{};
    core::Details more{};
    core::EventRef event{};
  };
  struct Output {
    std::vector<Line> lines;
    std::vector<Fact> facts;
  };
  // Something that must not happen. `rule` is its name for people and programs, such as "lost-broadcast".
  struct Problem {
    std::string rule;
    std::string detail;                         // a sentence that names the operations and nodes
    core::Member node = 0;                      // at which it shows
    core::Instant at = core::Instant::never();  // never(): it shows only at the end of the run
    std::vector<core::EventId> requests{};      // that contradict each other
  };

  // A process of this node has started; it knows nothing yet.
  virtual void on_start(core::Instant now, core::Member node, Output& out) = 0;
  // The node has printed a line that is for no other node, or one that has something wrong with it.
  virtual void on_line(core::Instant now, core::Member from, std::string_view line, Output& out) = 0;
  // next_timer() has come.
  virtual void on_timers(core::Instant now, Output& out) = 0;
  [[nodiscard]] virtual core::Instant next_timer() const = 0;  // never(): none
  // The load is over. REQUIRES: the aftermath outlives this.
  virtual void begin_overtime(core::Instant /*now*/, const Aftermath& /*aftermath*/) {}
  // In overtime: it needs further answers to judge the run.
  [[nodiscard]] virtual bool has_questions(core::Instant /*now*/) { return false; }
  // Makes these requests, and in overtime its own, as far as clients are free to.
  virtual void ask(core::Instant /*now*/, const Questions& /*questions*/, Output& /*out*/) {}
  // What it has found wrong since the last call.
  [[nodiscard]] virtual std::vector<Problem> take_problems() { return {}; }
  // The run is over: what else was wrong in it. To be called once.
  [[nodiscard]] virtual std::vector<Problem> end(core::Instant now) = 0;
};

}  // namespace sim
