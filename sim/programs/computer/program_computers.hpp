// What all nodes without servers share: patterns read their log.
#pragma once

#include "sim/judge/verdict/note.hpp"
#include "sim/programs/computer/computers.hpp"
#include "sim/programs/computer/terminal_text.hpp"
#include "sim/programs/output/fault_patterns.hpp"
#include "sim/programs/output/observation.hpp"

namespace tools {

class ProgramComputers : public Computers {
 public:
  explicit ProgramComputers(const ComputerRun& run)
      : patterns_{run.scenario}, observation_{run.scenario, run.parts.timeline, run.parts.network, run.parts.recorder} {
    run.parts.recorder.match_lines_by(patterns_);
    run.output.observe = [this](core::Member node, const std::string& line, core::Effects& out) {
      observation_.on_line(node, program::plain_text(line), out);
    };
  }

  void on_crash(core::Member member, sim::Disk::OnCrash /*writes*/, bool /*power_off*/) override {
    observation_.on_crash(member);
  }
  void on_pause(core::Member member, bool paused) override { observation_.on_pause(member, paused); }
  void on_uncounted_time(core::Duration time) override { observation_.on_uncounted_time(time); }
  void on_due(const sim::Due& /*due*/) override { observation_.on_due(); }
  sim::Notes end() override { return observation_.end(); }
  [[nodiscard]] std::vector<sim::RuleAccount> accounts() const override { return observation_.accounts(); }

 private:
  sim::FaultPatterns patterns_;
  sim::Observation observation_;
};

}  // namespace tools
