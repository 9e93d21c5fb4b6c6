// The waits of a run's clients, for people and as JSON.
#pragma once

#include <string>

#include "sim/base/text/json.hpp"
#include "tools/runs/figures/client_waits.hpp"

namespace tools {

// All three REQUIRE: the result has its `waits`.

// "longest 2.104 s, at n1; ...". Empty: nobody has asked.
std::string waits_text(const Result& result);
// What was not answered by the end, and why the judge has excused it. Empty: nothing that is worth telling.
std::string unanswered_text(const Result& result);
Json waits_json(const Result& result);

}  // namespace tools
