// What came of one `maelstrom test`, as text and as JSON.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/text/json.hpp"
#include "sim/world/replay.hpp"
#include "tools/base/style.hpp"
#include "tools/jobs/campaign.hpp"

namespace tools {

// Of the run's records, and of all that the programs have printed: what they ask services is in no record.
[[nodiscard]] core::Digest digest_of(const sim::Outcome& outcome);
// Says whether a second run with the same seed was the same, and adds a warning that tells where the two part.
void compare(Result& result, const sim::Outcome& again);

// {"valid", "repeatable", "digest", "seed", "problems": [{"what", "detail", "at"}], "stats": {...}, "notes"}
Json json_of(const Result& result);
std::string text_of(const Result& result, const Style& style);

}  // namespace tools
