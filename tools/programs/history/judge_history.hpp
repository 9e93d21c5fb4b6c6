// `history`: judges what clients have asked of any system, and what they were answered.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/base/text/json.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {

constexpr std::string_view kCasRegister = "cas-register";  // as lin-kv, but a read of null tells nothing
constexpr std::string_view kCounter = "counter";           // as pn-counter, but no read may be stale
constexpr std::string_view kSetFull = "set-full";          // as g-set, but adds may go on to the end

struct HistoryOptions {
  std::string file, workload, models = "strict-serializable";
  Json initial;
  std::optional<std::int64_t> total;
  bool negative_balances = false;
  bool json = false;
};

ExitCode print_verdict(const HistoryOptions& options);

}  // namespace tools
