// An Observer within a run: it gets its timer from the timeline, and what it finds there goes to the recorder.
#pragma once

#include "sim/judge/verdict/note.hpp"
#include "sim/programs/output/observer.hpp"
#include "sim/run/record/recorder.hpp"

namespace sim {

class Observation {
 public:
  // Throws BadInput. REQUIRES: all four outlive this.
  Observation(const Scenario& scenario, Timeline& timeline, Network& network, Recorder& recorder)
      : observer_{scenario, &network}, timeline_{timeline}, recorder_{recorder} {}

  bool on_line(Member node, const std::string& line, core::Effects& out);  // see Observer
  std::string on_input(Member node, const std::string& line, core::Effects& out) {
    return observer_.on_input(timeline_.now(), node, line, out);
  }
  void on_uncounted_time(Duration time);
  void on_crash(Member node);
  void on_pause(Member node, bool paused);
  void on_due();  // at each Due::Kind::kernel
  Notes end();    // returns notes for the verdict
  [[nodiscard]] std::vector<RuleAccount> accounts() const { return observer_.accounts(); }

 private:
  void schedule();
  void record(const core::Effects& found);

  Observer observer_;
  Timeline& timeline_;
  Recorder& recorder_;
  core::Instant due_ = core::Instant::never();
};

}  // namespace sim
