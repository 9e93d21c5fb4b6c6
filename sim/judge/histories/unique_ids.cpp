// Checks `unique-ids`: no id is given twice.
#include <map>

#include "sim/judge/histories/checkers.hpp"
#include "sim/judge/operations/values.hpp"

namespace tools {

void check_unique_ids(const History& history, const HistoryRules& /*options*/, Contradictions& found) {
  std::map<std::string, std::size_t> first;  // operation by id
  for (std::size_t i = 0; i < history.size(); ++i) {
    const Operation& each = history[i];
    if (each.result != Operation::Result::ok) continue;
    const auto [earlier, is_new] = first.try_emplace(canonical(each.answer.at("id")), i);
    if (is_new) continue;
    const Operation& other = history[earlier->second];
    found.add("duplicate-id",
              found.node(each) + " gave the id " + shortened(earlier->first) + " at " + found.time_text(each.end) +
                  ", though " + found.node(other) + " had given it at " + found.time_text(other.end),
              {earlier->second, i});
  }
}

}  // namespace tools
