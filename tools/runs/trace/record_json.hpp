// One record as a JSON object: a line of a trace.
#pragma once

#include <string>
#include <vector>

#include "core/apps/city/facts.hpp"
#include "core/trace/record.hpp"
#include "sim/check/names.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/runs/trace/json_line.hpp"

namespace tools {

class RecordJson {
 public:
  // REQUIRES: the scenario outlives it.
  explicit RecordJson(const sim::Scenario& scenario);

  // Appends the object and the end of its line to `out`.
  void append(std::string& out, const core::Record& record) const;

 private:
  void fields(JsonLine& line, const core::Record& record) const;
  void message_fields(JsonLine& line, const core::Record& record) const;
  void event_fields(JsonLine& line, const core::Record& record) const;
  void note_fields(JsonLine& line, const core::Record& record) const;
  void fate_fields(JsonLine& line, const core::Record& record) const;
  void id_fields(JsonLine& line, const core::Record& record) const;
  void fault_fields(JsonLine& line, const core::Record& record) const;
  void light_fields(JsonLine& line, const core::LightFact& light) const;
  void dispatch_fields(JsonLine& line, const core::DispatchFact& fact) const;

  [[nodiscard]] const std::string& name(core::Member member) const;  // as JSON; null for nobody
  [[nodiscard]] std::string event_id(core::EventId id) const;        // as JSON; null when it has no number

  const sim::Scenario& scenario_;
  sim::Names ids_;
  std::vector<std::string> names_;  // of members, as JSON
  std::string null_ = "null";
};

}  // namespace tools
