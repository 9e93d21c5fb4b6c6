// Which requests a scenario may plan for a workload: those that its clients make themselves. Checkers and figures rely
// on their form.
#pragma once

#include <string>

#include "core/json/json.hpp"

namespace tools {

[[nodiscard]] bool is_request_of(const std::string& workload, const Json& body);
// What is wrong with the body of a planned request, to go after "the request at 5.000 s "; empty: nothing.
// REQUIRES: there is such a workload.
[[nodiscard]] std::string request_problem(const std::string& workload, const std::string& body);

}  // namespace tools
