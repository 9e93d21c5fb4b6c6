// Whether the shards of a search have together explored everything.
#pragma once

#include <span>
#include <string>

#include "core/json/json.hpp"
#include "tools/search/check/check_plan.hpp"

namespace tools {

// Equal for the shards of one search, and different if the program, a group or a bound differs.
std::string search_id(std::span<const Scope> scopes);

// `files`: what `check --shard I/N --json` has printed, for each I. The result has `verdict`, as in them, and under
// `shards` the `index`, `verdict`, `bound` and `violation` of each. Throws BadInput if a file cannot be read, belongs
// to another search, or if a shard is missing or given twice.
Json merge_check_shards(std::span<const std::string> files);
std::string merged_text(const Json& merged);

}  // namespace tools
