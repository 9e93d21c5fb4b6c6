// The text of records.json, which is part of the program.
#pragma once

#include <string_view>

namespace tools {

std::string_view records_json();

}  // namespace tools
