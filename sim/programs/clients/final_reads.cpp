#include "sim/programs/clients/final_reads.hpp"

#include <algorithm>

#include "sim/judge/histories/check.hpp"
#include "sim/programs/clients/answers.hpp"

namespace tools {
namespace {

// Nodes that turn requests away rely on a leader, whose acknowledgements count for all of them.
bool relies_on_others(const sim::BitSet& part, const History& history) {
  return std::ranges::any_of(history, [&](const Operation& one) {
    return part.has(one.node) && one.result == Operation::Result::failed && !one.answer.is_null() && !tells_state(one);
  });
}

// For the part, the operations of other nodes may or may not have taken effect.
History as_known_in(const sim::BitSet& part, History history, core::Instant spread_by) {
  for (Operation& one : history) {
    if (part.has(one.node)) continue;
    one.last = false;
    if (one.result != Operation::Result::ok || one.end <= spread_by) continue;
    one.result = Operation::Result::unknown;
    one.answer = nullptr;
    one.end = core::Instant::never();
  }
  return history;
}

}  // namespace

bool is_of_final_read(const Contradiction& contradiction, const History& history) {
  return contradiction.rule != "not-available" &&
         std::ranges::any_of(contradiction.operations, [&](std::size_t i) { return history[i].last; });
}

std::vector<Contradiction> check_by_parts(const Check& check, const History& history, const sim::Aftermath& aftermath,
                                          core::Instant spread_by) {
  std::vector<Contradiction> found = check(history);
  const auto is_final = [&](const Contradiction& one) { return is_of_final_read(one, history); };
  const auto has_all = [&](const sim::BitSet& part) {
    return std::ranges::all_of(history, [&](const Operation& one) { return part.has(one.node); });
  };
  if (std::ranges::none_of(found, is_final) || std::ranges::any_of(aftermath.parts, has_all)) return found;

  found = check(as_known_in({}, history, core::Instant::never()));  // what is wrong even for reads that are not final
  std::erase_if(found, [](const Contradiction& one) { return one.rule == kNotDecided; });
  for (const sim::BitSet& part : aftermath.parts) {
    const bool owes_all = part.count_common(aftermath.judged) > 0 && relies_on_others(part, history);
    const History known = as_known_in(part, history, owes_all ? core::Instant::never() : spread_by);
    for (Contradiction& one : check(known))
      if (is_of_final_read(one, known) && std::ranges::count(found, one.detail, &Contradiction::detail) == 0)
        found.push_back(std::move(one));
  }
  return found;
}

}  // namespace tools
