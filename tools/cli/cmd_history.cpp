// The flags of `history`.
#include <memory>

#include "sim/scenario/format_test.hpp"
#include "sim/scenario/workloads.hpp"
#include "tools/cli/base/flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/cli/maelstrom_flags.hpp"
#include "tools/programs/history/judge_history.hpp"

namespace tools {
namespace {

// Maelstrom's names, and elle-cli's. What the nodes of total-order deliver is in no history.
std::vector<std::pair<std::string, std::string>> history_workloads() {
  auto names = named_itself(sim::workload_names());
  std::erase_if(names, [](const auto& name) { return sim::has_model(name.first, sim::DataModel::events); });
  names.emplace_back(kCasRegister, kCasRegister);
  names.emplace_back("register", kCasRegister);
  names.emplace_back(kCounter, kCounter);
  names.emplace_back("set", "g-set");
  names.emplace_back(kSetFull, kSetFull);
  names.emplace_back("list-append", "txn-list-append");
  names.emplace_back("rw-register", "txn-rw-register");
  return names;
}

}  // namespace

void add_history(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<HistoryOptions>();
  command.add_option("FILE", options->file, "A history in JSON, JSON Lines or EDN; - is stdin")->required();
  add_choice(command, "-w,--workload", options->workload, history_workloads(), "What the clients did")->required();
  add_consistency_models(command, options->models);
  add_flag_with(command, "--initial", "VALUE", "For lin-kv: the initial value of each key (default: none)",
                [options](const std::string& /*flag*/, const std::string& text) {
                  options->initial = Json::accept(text) ? Json::parse(text) : Json(text);
                });
  add_number(command, "--total-amount", options->total, {0, 1'000'000'000'000'000},
             "For bank: the sum of all balances (default: that of the first read)");
  command.add_flag("--allow-negative-balances", options->negative_balances, "For bank: accounts may be overdrawn");
  command.add_flag("--json", options->json, "Print the verdict as one JSON document");
  command.footer(
      "Each operation has two entries, as Jepsen writes them and elle-cli reads them:\n"
      "  {\"process\": 0, \"type\": \"invoke\", \"f\": \"read\", \"value\": null}\n"
      "  {\"process\": 0, \"type\": \"ok\", \"f\": \"read\", \"value\": 3}\n"
      "The second has the type ok, fail (it had no effect) or info (it may have one). Entries count from 0.\n"
      "Examples:\n"
      "  bellwether history store/latest/history.json -w lin-kv\n"
      "  bellwether history postgres.json -w list-append --consistency-models snapshot-isolation\n"
      "Exit codes: 0 it is valid, 1 it is invalid or cannot be decided, 2 bad usage or input.");
  command.callback([options, &invocation] { invocation.exit_code = print_verdict(*options); });
}

}  // namespace tools
