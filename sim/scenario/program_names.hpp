// Names of nodes that are programs.
#pragma once

#include <string>
#include <string_view>

namespace sim {

// The mistake in the name, or "". Programs know clients and services by name, as they know each other.
std::string program_name_problem(std::string_view name);

// "c12", "lin-kv".
bool is_client_or_service(std::string_view name);

}  // namespace sim
