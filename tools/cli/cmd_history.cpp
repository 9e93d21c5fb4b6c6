// `history`: judges what clients have asked of any system, and what they were answered.
#include <algorithm>
#include <iostream>

#include "sim/check/names.hpp"
#include "sim/check/verdict.hpp"
#include "sim/scenario/format_test.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/flags.hpp"
#include "tools/cli/maelstrom_flags.hpp"
#include "tools/cli/terminal.hpp"
#include "tools/maelstrom/history/history_file.hpp"
#include "tools/maelstrom/stats.hpp"
#include "tools/report/style.hpp"
#include "tools/trace/group_text.hpp"

namespace tools {
namespace {

constexpr std::string_view kCasRegister = "cas-register";  // as lin-kv, but a read of null tells nothing

struct HistoryOptions {
  std::string file, workload, models = "strict-serializable";
  Json initial;
  bool json = false;
};

Json judge_history(const HistoryOptions& options) {
  const std::string workload = options.workload == kCasRegister ? "lin-kv" : options.workload;
  if (workload != "lin-kv" && !options.initial.is_null()) wrong_usage("--initial is for lin-kv and cas-register");
  HistoryFile file = read_history(options.file, workload);
  file.rules.set_models(options.models);
  file.rules.initial = options.initial;
  Json problems = Json::array(), notes = Json::array(), counts = Json::object();
  for (const OperationStats::Count& count : stats_of(file.history).counts) {
    counts[count.type] = {{"ok", count.ok}, {"failed", count.failed}, {"unknown", count.unknown}};
    if (count.ok == 0) notes.push_back(sim::untested("no \"" + count.type + "\" succeeded"));
  }
  if (options.workload == kCasRegister)
    std::erase_if(file.history, [](const Operation& each) {
      return each.answer.contains("value") && each.answer["value"].is_null();
    });
  std::vector<Contradiction> found = check_history(workload, file.history, file.rules);
  if (notes.size() == counts.size()) found.push_back({"nothing-answered", "no operation succeeded", {}});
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

// Maelstrom's names, and elle-cli's. What the nodes of total-order deliver is in no history.
std::vector<std::pair<std::string, std::string>> history_workloads() {
  auto names = named_itself(sim::format::kTests);
  std::erase_if(names, [](const auto& name) { return name.first == "total-order"; });
  names.emplace_back(kCasRegister, kCasRegister);
  names.emplace_back("list-append", "txn-list-append");
  names.emplace_back("rw-register", "txn-rw-register");
  return names;
}

}  // namespace

void add_history(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<HistoryOptions>();
  command.add_option("FILE", options->file, "A history in JSON or JSON Lines; - is stdin")->required();
  add_choice(command, "-w,--workload", options->workload, history_workloads(), "What the clients did")->required();
  add_consistency_models(command, options->models);
  add_flag_with(command, "--initial", "VALUE", "For lin-kv: the value of each key at first; none if left out",
                [options](const std::string& /*flag*/, const std::string& text) {
                  options->initial = Json::accept(text) ? parse_json(text) : Json(text);
                });
  command.add_flag("--json", options->json, "Print the verdict as one JSON document");
  command.footer(
      "Each operation has two entries, as Jepsen writes them and elle-cli reads them:\n"
      "  {\"process\": 0, \"type\": \"invoke\", \"f\": \"read\", \"value\": null}\n"
      "  {\"process\": 0, \"type\": \"ok\", \"f\": \"read\", \"value\": 3}\n"
      "The second has the type ok, fail (it had no effect) or info (it may have one). Entries count from 0.\n"
      "Examples:\n"
      "  bellwether history store/latest/history.json -w lin-kv\n"
      "  bellwether history postgres.json -w list-append --consistency-models snapshot-isolation\n"
      "Exit codes: 0 it is valid, 1 it is wrong or cannot be decided, 2 bad usage or input.");
  command.callback([options, &invocation] {
    const Json verdict = judge_history(*options);
    if (options->json)
      std::cout << json_text(verdict) << '\n';
    else
      print_text(std::cout, history_verdict(options->file, verdict, Style::of_stdout()));
    invocation.exit_code = verdict["valid"] == true ? ExitCode::held : ExitCode::failed;
  });
}

}  // namespace tools
