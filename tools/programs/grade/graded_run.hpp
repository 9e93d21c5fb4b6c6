// The process of one graded run: this program, started by run_apart() with a flag that is not for users.
#pragma once

#include <string_view>

namespace tools {

constexpr std::string_view kGradedRunFlag = "--graded-run";

// Runs what the request says (run_request.hpp), and ends the process.
[[noreturn]] void serve_graded_run();

}  // namespace tools
