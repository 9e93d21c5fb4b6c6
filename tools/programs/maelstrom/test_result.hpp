// What came of one `maelstrom test`, as text and as JSON.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/text/json.hpp"
#include "sim/run/world/replay.hpp"
#include "tools/base/style.hpp"
#include "tools/runs/jobs/campaign.hpp"

namespace tools {

// {"valid", "repeatable", "digest", "seed", "problems": [{"what", "detail", "at"}], "stats": {...}, "notes"}
Json json_of(const Result& result);
std::string text_of(const Result& result, const Style& style);

}  // namespace tools
