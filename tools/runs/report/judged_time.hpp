// How much of a run the invariants with deadlines have judged, and which exemptions took the rest.
#pragma once

#include <string>
#include <vector>

#include "sim/base/text/json.hpp"
#include "sim/judge/verdict/exemptions.hpp"

namespace tools {

// "93%", rounded down.
std::string judged_share_text(const sim::JudgedTime& time);
// "93% of the run; exempt: election 3.120 s, catching_up 0.800 s"
std::string judged_text(const sim::JudgedTime& time);
// Of `progress`: the time in which events waited, and its share that was judged.
std::string waited_text(const sim::JudgedTime& time);
// Why an invariant counts as barely tested.
std::string barely_judged_text(const sim::JudgedTime& time);
// {"progress": {"share": 0.93, "judged_s": 56.08, "exempt_s": {"no_quorum": 0, ...}}, ...}
Json judged_json(const std::vector<sim::JudgedTime>& times);

}  // namespace tools
