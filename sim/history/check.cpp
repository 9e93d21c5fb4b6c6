#include "sim/history/check.hpp"

#include <algorithm>
#include <array>

#include "sim/history/answers.hpp"
#include "sim/history/checkers.hpp"

namespace tools {

namespace {

struct WorkloadChecker {
  std::string_view workload;
  void (*check)(const History& history, const HistoryRules& options, Contradictions& found);
};

// The order of events is judged by the records of the run (sim/workload/ordered_events.hpp).
void check_nothing(const History& /*history*/, const HistoryRules& /*options*/, Contradictions& /*found*/) {}

constexpr std::array<WorkloadChecker, 11> kCheckers{{{"echo", check_echo},
                                                     {"unique-ids", check_unique_ids},
                                                     {"broadcast", check_broadcast},
                                                     {"g-set", check_g_set},
                                                     {"g-counter", check_counter},
                                                     {"pn-counter", check_counter},
                                                     {"lin-kv", check_lin_kv},
                                                     {"kafka", check_kafka},
                                                     {"txn-list-append", check_list_append},
                                                     {"txn-rw-register", check_rw_register},
                                                     {"total-order", check_nothing}}};

const WorkloadChecker* find_checker(std::string_view workload) {
  const auto* found = std::find_if(kCheckers.begin(), kCheckers.end(),
                                   [&](const WorkloadChecker& each) { return each.workload == workload; });
  return found == kCheckers.end() ? nullptr : found;
}

// What a malformed answer means is open: as if there had been none.
History without_answers(History history, const std::vector<std::size_t>& malformed) {
  for (const std::size_t i : malformed) {
    history[i].answer = nullptr;
    history[i].end = core::Instant::never();
    history[i].result = Operation::Result::unknown;
  }
  return history;
}

}  // namespace

bool is_workload(std::string_view name) {
  return find_checker(name) != nullptr;
}

std::vector<Contradiction> check_history(const std::string& workload, const History& history,
                                         const HistoryRules& options) {
  const WorkloadChecker* checker = find_checker(workload);
  if (checker == nullptr) return {{std::string{kNotDecided}, "not decided: unknown workload " + workload, {}}};
  Contradictions found{options};
  const std::vector<std::size_t> malformed = check_answers(workload, history, found);
  if (malformed.empty()) {
    checker->check(history, options, found);
  } else {
    checker->check(without_answers(history, malformed), options, found);
  }
  std::vector<Contradiction> all = found.take();
  if (!all.empty() || options.further_models.empty() || !workload.starts_with("txn")) return all;
  HistoryRules next = options;
  next.model = next.further_models.back();
  next.further_models.pop_back();
  return check_history(workload, history, next);
}

}  // namespace tools
