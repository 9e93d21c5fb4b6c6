// Histories of Maelstrom tests, in short. Times are in milliseconds.
#pragma once

#include <algorithm>
#include <random>
#include <string>
#include <vector>

#include "sim/judge/histories/check.hpp"

namespace operations {

using tools::History;
using tools::Json;
using tools::Operation;

struct Span {
  int begin = 0, end = 0;
};

inline Operation asked(const Json& request, Span span, core::Member node = 0) {
  Operation made;
  made.node = node;
  made.request = request;
  made.begin = core::Instant{} + core::Duration::ms(span.begin);
  made.end = core::Instant::never();
  return made;
}

inline Operation answered(const Json& request, const Json& answer, Span span, core::Member node = 0) {
  Operation made = asked(request, span, node);
  made.answer = answer;
  made.end = core::Instant{} + core::Duration::ms(span.end);
  made.result = Operation::Result::ok;
  return made;
}

inline Operation refused(const Json& request, int code, Span span, core::Member node = 0) {
  Operation made = answered(request, {{"type", "error"}, {"code", code}}, span, node);
  made.result = Operation::Result::failed;
  return made;
}

inline Operation final_read(const Json& answer, Span span, core::Member node = 0) {
  Operation made = answered({{"type", "read"}}, answer, span, node);
  made.last = true;
  return made;
}

inline void sort_by_begin(History& history) {
  std::stable_sort(history.begin(), history.end(), [](const auto& a, const auto& b) { return a.begin < b.begin; });
}

// The rules that the history breaks.
inline std::vector<std::string> broken(const std::string& workload, const History& history,
                                       const tools::HistoryRules& options = {}) {
  std::vector<std::string> rules;
  for (const auto& each : tools::check_history(workload, history, options)) rules.push_back(each.rule);
  return rules;
}

inline std::string detail(const std::string& workload, const History& history,
                          const tools::HistoryRules& options = {}) {
  const auto found = tools::check_history(workload, history, options);
  return found.empty() ? "" : found.front().detail;
}

// Numbers from 0 to below `n`, the same on every machine.
class Dice {
 public:
  explicit Dice(std::uint32_t seed) : engine_{seed} {}
  int below(int n) { return static_cast<int>(engine_() % static_cast<std::uint32_t>(n)); }
  bool percent(int chance) { return below(100) < chance; }

 private:
  std::mt19937 engine_;
};

}  // namespace operations
