#include "sim/judge/histories/check.hpp"

#include "sim/judge/histories/answers.hpp"
#include "sim/judge/histories/checkers.hpp"
#include "sim/scenario/workloads.hpp"

namespace tools {

namespace {

void check_model(sim::DataModel model, const History& history, const HistoryRules& options, Contradictions& found) {
  switch (model) {
    case sim::DataModel::echo:
      return check_echo(history, options, found);
    case sim::DataModel::ids:
      return check_unique_ids(history, options, found);
    case sim::DataModel::broadcast:
      return check_broadcast(history, options, found);
    case sim::DataModel::set:
      return check_g_set(history, options, found);
    case sim::DataModel::counter:
      return check_counter(history, options, found);
    case sim::DataModel::registers:
      return check_lin_kv(history, options, found);
    case sim::DataModel::logs:
      return check_kafka(history, options, found);
    case sim::DataModel::txn_lists:
      return check_list_append(history, options, found);
    case sim::DataModel::txn_registers:
      return check_rw_register(history, options, found);
    case sim::DataModel::locks:
      return check_mutex(history, options, found);
    case sim::DataModel::accounts:
      return check_bank(history, options, found);
    case sim::DataModel::events:  // judged by the records of the run: sim/programs/clients/ordered_events.hpp
    case sim::DataModel::none:
      return;
  }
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
  return !sim::has_model(name, sim::DataModel::none);
}

std::vector<Contradiction> check_history(const std::string& workload, const History& history,
                                         const HistoryRules& options, std::set<sim::Note>* notes) {
  const sim::TestWorkload& tested = sim::workload_named(workload);
  if (!is_workload(workload)) return {{std::string{kNotDecided}, "not decided: unknown workload " + workload, {}}};
  Contradictions found{options};
  const std::vector<std::size_t> malformed = check_answers(workload, history, found);
  if (malformed.empty()) {
    check_model(tested.model, history, options, found);
  } else {
    check_model(tested.model, without_answers(history, malformed), options, found);
  }
  std::vector<Contradiction> all = found.take();
  if (all.empty() && notes != nullptr) notes->insert(found.notes().begin(), found.notes().end());
  if (!all.empty() || options.further_models.empty() || !tested.has_transactions()) return all;
  HistoryRules next = options;
  next.model = next.further_models.back();
  next.further_models.pop_back();
  return check_history(workload, history, next, notes);
}

}  // namespace tools
