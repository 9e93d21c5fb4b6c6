// Exports a run to ui.perfetto.dev. Each node is a process; all records of a node at one instant are a slice of one
// nanosecond; each message that arrived is an arrow; roles and traffic lights are slices; faults are in process 0.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/judge/facts/run_facts.hpp"
#include "tools/runs/export/chrome_events.hpp"
#include "tools/runs/trace/read/selection.hpp"
#include "tools/runs/trace/record_text.hpp"

namespace tools {

class PerfettoExport : public Export {
 public:
  // REQUIRES: the scenario outlives it.
  PerfettoExport(const sim::Scenario& scenario, const Selection& selection, Output out);

  void on(const core::Record& record) override;
  void end(core::Instant at) override;

 private:
  struct Sent {
    core::Member from = core::kNobody;
    core::Instant at;
  };
  // A message that arrived at the current instant.
  struct Arrival {
    std::string type;
    Sent sent;
    core::Member to = core::kNobody;
  };
  // A state that lasts until the next one.
  struct State {
    std::string name;  // empty: none
    core::Instant since;
  };
  struct OpenFault {
    const sim::FaultSpan* span = nullptr;
    std::string text;
  };

  void flush();  // writes the records of the current instant
  void on_message(const core::Record& record);
  void on_counter(const core::Record& record);
  void on_state(const core::Record& record);
  void on_light(const core::Record& record);
  void on_fault(const core::Record& record);
  void set_state(Track track, const std::string& name, core::Instant at);
  void set_outage(core::Member node, const std::string& name, core::Instant at);

  const sim::Scenario& scenario_;
  sim::RunFacts run_;
  RecordText record_text_;
  ChromeEvents events_;
  core::Instant now_;
  std::map<core::Member, std::vector<std::string>> actions_;  // of the current instant, by node
  std::vector<Arrival> arrivals_;
  std::map<std::uint64_t, Sent> sent_;  // by message number; kept, since a message may arrive twice
  std::map<std::pair<std::uint32_t, std::uint32_t>, State> states_;  // by process and thread
  std::map<core::Member, State> outages_;                            // nodes that are down or paused
  std::vector<OpenFault> faults_;
};

}  // namespace tools
