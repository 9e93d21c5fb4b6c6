// Records as English sentences: "n3 delivers n1:7 as #12". The templates stand in records.json; the pages fill them in
// the same way (tools/web/src/trace/text.ts). In a template
//   {field}   is the value of the field; an event that has a `name` is shown by it, and {id} is then its id,
//   [...]     is left out if a field in it has no value (missing, null, false, 0 or empty),
//   <a|b>     is a for one node and b for several.
// A kind has a template for each condition, and the first condition that holds is taken: `field` (it has a value),
// `field=value`, or `else`. Callers that know more than the record may add fields. For `role`: `led`, the epoch
// that the node led until now; `promised_by`, the nodes that promised a leader its epoch; `quorum`, if that is none.
// For `recv`: `promised`, the epoch that a PROMISE is about.
#pragma once

#include <string>
#include <vector>

#include "core/json/json.hpp"
#include "core/trace/record.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/runs/trace/record_words.hpp"

namespace tools {

// `node` may be a list: "n1 and n2 crash".
std::string record_text(const RecordWords& record);
std::string record_text(const Json& record);  // as it stands in a trace
bool quotes_its_text(const RecordWords& record);  // there is no sentence for that very text

// To the nanosecond: "1.000000007".
std::string seconds_text(core::Instant at);

// Sentences for the records of a run.
class RecordText {
 public:
  // REQUIRES: the scenario outlives it.
  explicit RecordText(const sim::Scenario& scenario) : scenario_(scenario), names_(scenario.group) {}

  [[nodiscard]] std::string sentence(const core::Record& record) const;
  // Without the node, for places that show it beside the text: "delivers n1:7 as #12".
  [[nodiscard]] std::string predicate(const core::Record& record) const;
  // For callers that add fields.
  [[nodiscard]] RecordWords words(const core::Record& record) const { return {record, scenario_}; }
  // "n1 and n2 crash". REQUIRES: the record is of the first of these nodes, and the others have the same.
  [[nodiscard]] std::string sentence(const core::Record& record, const std::vector<core::Member>& nodes) const;
  [[nodiscard]] std::string name(core::Member member) const { return names_.of(member); }
  // What the scenario calls it, as far as this record knows; else its id.
  [[nodiscard]] std::string name(core::EventId event, const core::Record& record) const;

 private:
  const sim::Scenario& scenario_;
  sim::Names names_;
};

}  // namespace tools
