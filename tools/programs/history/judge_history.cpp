#include "tools/programs/history/judge_history.hpp"

#include <algorithm>
#include <iostream>
#include <set>

#include "sim/base/text/group_text.hpp"
#include "sim/judge/operations/values.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/judge/verdict/verdict.hpp"
#include "sim/programs/clients/stats.hpp"
#include "sim/scenario/format_test.hpp"
#include "sim/scenario/workloads.hpp"
#include "tools/base/flag_values.hpp"
#include "tools/base/heap/free_lists.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/out_of_memory.hpp"
#include "tools/base/style.hpp"
#include "tools/base/terminal.hpp"
#include "tools/programs/history/history_file.hpp"

namespace tools {
namespace {

// Whose checker judges the history.
std::string workload_of(const HistoryOptions& options) {
  std::string workload = options.workload;
  if (workload == kCasRegister) workload = "lin-kv";
  if (workload == kCounter) workload = "pn-counter";
  if (workload == kSetFull) workload = "g-set";
  if (!sim::has_model(workload, sim::DataModel::registers) && !options.initial.is_null())
    wrong_usage("--initial is for lin-kv and cas-register");
  if (!sim::has_model(workload, sim::DataModel::accounts) && (options.total || options.negative_balances))
    wrong_usage("--total-amount and --allow-negative-balances are for bank");
  return workload;
}

// Jepsen's other outcomes, where no element is lost. One is stable if all reads from some time on have it.
void judge_stability(const History& history, const LatencyStats& stable, std::vector<Contradiction>& found,
                     std::set<sim::Note>& notes) {
  if (stable.count == 0)
    return found.push_back({std::string{kNotDecided}, "not decided: no read shows that any element was kept", {}});
  std::set<std::string> never_read;
  for (const Operation& each : history)
    if (each.result == Operation::Result::ok && each.request["type"] == "add")
      never_read.insert(canonical(each.request["element"]));
  for (const Operation& each : history)
    if (each.result == Operation::Result::ok && each.last)
      for (const Json& element : each.answer["value"]) never_read.erase(canonical(element));
  if (!never_read.empty())
    notes.insert(sim::untested(sim::counted(never_read.size(), "acknowledged add") + " that no read followed"));
  if (stable.max > core::Duration{})
    notes.insert({"some reads were stale: they lacked an element that was known before, and that later reads have"});
}

Json judge_history(const HistoryOptions& options) {
  const std::string workload = workload_of(options);
  const bool set_full = options.workload == kSetFull;
  HistoryFile file =
      read_history(options.file, workload, set_full ? FinalReads::last_of_all : FinalReads::after_all_updates);
  file.rules.set_models(options.models);
  file.rules.initial = options.initial;
  file.rules.fresh_reads = options.workload == kCounter;
  file.rules.total = options.total;
  file.rules.negative_balances = options.negative_balances;
  const OperationStats stats = stats_of(file.history);
  Json problems = Json::array(), notes = Json::array(), counts = Json::object();
  for (const OperationStats::Count& count : stats.counts) {
    counts[count.type] = {{"ok", count.ok}, {"failed", count.failed}, {"unknown", count.unknown}};
    if (count.ok == 0) notes.push_back(sim::untested("no \"" + count.type + "\" succeeded").text);
  }
  if (options.workload == kCasRegister)
    std::erase_if(file.history, [](const Operation& each) {
      return each.answer.contains("value") && each.answer["value"].is_null();
    });
  std::set<sim::Note> checker_notes;
  std::vector<Contradiction> found = check_history(workload, file.history, file.rules, &checker_notes);
  if (notes.size() == counts.size()) found.push_back({"nothing-answered", "no operation succeeded", {}});
  if (set_full && found.empty()) judge_stability(file.history, stats.visibility, found, checker_notes);
  for (const sim::Note& note : checker_notes) notes.push_back(note.text);
  for (const Contradiction& contradiction : found) {
    Json entries = Json::array();
    for (const std::size_t i : contradiction.operations) entries.push_back(file.history[i].msg_id);
    problems.push_back({{"what", contradiction.rule}, {"detail", contradiction.detail}, {"entries", entries}});
  }
  return {{"valid", found.empty()},
          {"workload", options.workload},
          {"problems", problems},
          {"notes", notes},
          {"operations", counts}};
}

std::string history_verdict(const std::string& path, const Json& verdict, const Style& style) {
  const Json& problems = verdict["problems"];
  const bool refuted =
      std::any_of(problems.begin(), problems.end(), [](const Json& one) { return !one["entries"].empty(); });
  std::string text = style.mark(problems.empty()) + " " + path + ": ";
  if (problems.empty()) text += "valid\n";
  if (!problems.empty()) text += refuted ? "wrong\n" : "not decided\n";
  for (const Json& problem : problems) {
    std::vector<std::string> entries;
    for (const Json& entry : problem["entries"]) entries.push_back(entry.dump());
    text += "  " + style.bold(problem["what"].get<std::string>()) + ": " + problem["detail"].get<std::string>();
    if (!entries.empty())
      text += (entries.size() == 1 ? " (invoked in entry " : " (invoked in entries ") + list_text(entries) + ")";
    text += "\n";
  }
  for (const auto& [type, count] : verdict["operations"].items())
    text += "  " + type + ": " + count["ok"].dump() + " ok, " + count["failed"].dump() + " failed, " +
            count["unknown"].dump() + " unknown\n";
  for (const Json& note : verdict["notes"]) text += "  " + style.yellow("! " + note.get<std::string>()) + "\n";
  return text;
}

}  // namespace

ExitCode print_verdict(const HistoryOptions& options) {
  out_of_memory_advice = "a history needs up to forty times its size; judge parts of it, such as each key";
  const FreeLists free_lists;
  const Json verdict = judge_history(options);
  if (options.json)
    std::cout << inert_json(json_text(verdict)) << '\n';
  else
    print_text(std::cout, history_verdict(options.file, verdict, Style::of_stdout()));
  return verdict["valid"] == true ? ExitCode::held : ExitCode::failed;
}

}  // namespace tools
