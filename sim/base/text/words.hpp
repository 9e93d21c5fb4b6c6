// Small functions on texts that know nothing of nodes or scenarios.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace sim {

// "1 event", "2 events".
std::string counted(std::uint64_t count, const std::string& noun);

bool is_listed(const std::vector<std::string>& names, std::string_view name);

std::string lower(std::string_view text);  // of ASCII letters

// Without blanks and tabs around it.
std::string trimmed(const std::string& text);

// With `value` for each `part`. REQUIRES: `part` is not empty.
std::string replaced(std::string text, std::string_view part, std::string_view value);

// For exec: a null pointer ends them.
std::vector<char*> pointers_to(std::vector<std::string>& texts);

}  // namespace sim
