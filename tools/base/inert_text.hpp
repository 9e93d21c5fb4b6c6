// Users' text for a terminal or the log of a CI job: nothing in it is a command to either.
#pragma once

#include <string>
#include <string_view>

namespace tools {

enum class Keep { nothing, lines, lines_and_styles };  // lines: line feeds and tabs; styles: those that Style makes

// Control characters, also the bidirectional ones, become blanks, and bytes that are no UTF-8 become U+FFFD. What
// GitHub Actions or Azure Pipelines would take for a command gets a sign in between.
std::string inert_text(std::string_view text, Keep keep = Keep::lines);

// The same for JSON, by escapes, so that its value stays. REQUIRES: it is valid.
std::string inert_json(std::string_view json);

}  // namespace tools
