// Judges the history of a test by the rules of its workload, as Maelstrom defines them
// (https://github.com/jepsen-io/maelstrom, doc/workloads.md). Only answers count: how fast they came, and whether there
// were any, is for others to judge.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/judge/operations/consistency_model.hpp"
#include "sim/judge/operations/operation.hpp"
#include "sim/judge/verdict/note.hpp"

namespace tools {

struct HistoryRules {
  ConsistencyModel model = ConsistencyModel::strict_serializable;
  std::vector<std::string> nodes{};                // names by member. One that has none here is n1, n2, ...
  std::vector<ConsistencyModel> further_models{};  // that must hold, too
  // Of a history from a file:
  std::vector<std::string> clients{};  // their names, in place of the nodes, which are not known
  bool timed = true;                   // false: a time is the number of an entry, in nanoseconds
  Json initial{};                      // lin-kv: the value of each key at first; null: it has none
  bool fresh_reads = false;            // counters: each read has all adds that were acknowledged before it
  std::optional<std::int64_t> total{};  // bank: of all balances; nothing: as in the first read
  bool negative_balances = false;       // bank: they are allowed

  // `names`: with commas between them. REQUIRES: one is known.
  void set_models(std::string_view names) {
    further_models = consistency_models(names);
    model = further_models.at(0);
    further_models.erase(further_models.begin());
  }
};

// The rule of a "contradiction" that says: it could not be found out whether the history is right. So the history is
// neither valid nor proved wrong.
constexpr std::string_view kNotDecided = "not-decided";

bool is_workload(std::string_view name);

// Of each rule at most a few contradictions; the last one says how many more there are. Empty: the history is valid.
// Then `notes` gets what the checker could not test.
// REQUIRES: is_workload(workload). An operation that was answered with an error is not `ok`.
std::vector<Contradiction> check_history(const std::string& workload, const History& history,
                                         const HistoryRules& options, std::set<sim::Note>* notes = nullptr);

}  // namespace tools
