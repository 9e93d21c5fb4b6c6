#include "tools/runs/schema/fault_reference.hpp"

#include "sim/base/text/json.hpp"
#include "sim/scenario/faults.hpp"

namespace tools {
namespace {

constexpr const char* kFaultsByCommand = R"(### Faults by command

The column `live` is for built-in nodes; [programs and servers](live-servers.md) have other limits. The playground has
only built-in nodes. `fuzz` without a file draws the faults that are marked so. For
programs and servers it draws a fault, or varies it, if [`--faults`](search.md) allows the kind that is named; the
others come only from the file. [`check`](model-checking.md) plays no faults, but explores the [steps](#steps)
that are named.

| fault | `run` | `live` | playground | `fuzz` | `fuzz`, programs | `check` |
| --- | --- | --- | --- | --- | --- | --- |
)";

std::string nodes_in_words(sim::PlayedBy nodes) {
  switch (nodes) {
    case sim::PlayedBy::built_in_nodes:
      return "built-in nodes";
    case sim::PlayedBy::servers:
      return "servers";
    case sim::PlayedBy::servers_and_built_in_nodes:
      return "built-in nodes; servers";
    case sim::PlayedBy::group_members:
      return "built-in nodes; servers with `removal`";
    case sim::PlayedBy::all_nodes:
      break;
  }
  return "all nodes";
}

std::string row_of(const sim::FaultType& type) {
  const std::string built_in = type.played_by == sim::PlayedBy::servers ? "–" : "plays";
  std::string live = type.live.empty() ? built_in : std::string{type.live};
  if (type.live_refuses) live = "refuses";
  const std::string variant = type.variant.empty() ? "" : ": " + std::string{type.variant};
  const std::string search = type.search ? "`" + std::string{type_of(*type.search).name()} + "`" : "–";
  return "| `" + (type.key + variant) + "` | " + nodes_in_words(type.played_by) + " | " + live + " | " + built_in +
         " | " + (type.drawn ? "draws" : "–") + " | " + search + " | " +
         std::string{type.check.empty() ? "–" : type.check} + " |\n";
}

}  // namespace

std::string fault_reference() {
  std::string text = kFaultsByCommand;
  for (const sim::FaultType& type : sim::fault_types())
    if (const std::string row = row_of(type); !text.ends_with(row)) text += row;  // both forms of `partition` are alike
  return text + "\n";
}

// A key alone stands for its first variant, as in sim::type_of().
std::string faults_for_pages() {
  Json all = Json::object();
  for (const sim::FaultType& type : sim::fault_types()) {
    const Json row{{"lasts", type.has(sim::effect::kLasting)}, {"effects", type.effects}, {"endedBy", type.ended_by()}};
    if (type.has_own_form()) all[type.key] = row;
    if (!type.variant.empty()) all[type.key + (" " + std::string{type.variant})] = row;
  }
  return all.dump(2) + "\n";
}

}  // namespace tools
