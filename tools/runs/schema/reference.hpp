// The reference of the scenario format for people: every key, made from the schema, and every invariant.
#pragma once

#include <string>

namespace tools {

// Markdown, as in tools/docs/scenario-reference.md.
std::string scenario_reference();

}  // namespace tools
