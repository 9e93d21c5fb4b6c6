// Precompiled for sim/, and for the directories of tools/ that do not use net/.
#pragma once

#include <charconv>
#include <chrono>
#include <deque>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "core/trace/record.hpp"
#include "sim/scenario/scenario.hpp"

static_assert(std::is_move_constructible_v<nlohmann::ordered_json>);  // instantiates the class here, once
