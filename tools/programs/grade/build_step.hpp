// Runs the rubric's `build` for one submission.
#pragma once

#include <filesystem>
#include <string>

#include "core/base/time.hpp"

namespace tools {

// By `sh`, in this folder. All its processes end with it. Throws NotStarted with the end of its output.
void run_build(const std::string& command, const std::filesystem::path& folder, core::Duration limit);

}  // namespace tools
