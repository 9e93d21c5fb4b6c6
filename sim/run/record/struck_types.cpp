#include "sim/run/record/struck_types.hpp"

#include <algorithm>

#include "sim/base/text/group_text.hpp"
#include "sim/judge/facts/fault_spans.hpp"
#include "sim/scenario/message_types.hpp"

namespace sim {

void StruckTypes::on_send(const core::Record& record) {
  for (const FaultSpan* span : faults_.in_force()) {
    const LinkPatch* const patch = span->fault == nullptr ? nullptr : patch_of(span->fault->action);
    if (patch == nullptr || std::ranges::count(patch->types, type_of_message(record)) == 0) continue;
    if (std::ranges::binary_search(span->links, core::Link{record.node, record.peer})) struck_.insert(span->item);
  }
}

std::string StruckTypes::why_it_missed(std::size_t fault, const SentTotals& sent) const {
  const LinkPatch* const patch = patch_of(scenario_.faults[fault].action);
  if (patch == nullptr || patch->types.empty()) return "";
  for (const std::string& type : patch->types)
    if (const std::string mistake = misspelling_of(type, sent.of_programs, scenario_); !mistake.empty())
      return " missed its target: " + mistake;
  if (struck_.contains(fault)) return "";
  return " found no target: no message of the type " + tools::list_text(patch->types) +
         " was sent on its links while it lasted";
}

}  // namespace sim
