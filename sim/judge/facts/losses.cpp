#include "sim/judge/facts/losses.hpp"

#include <algorithm>

namespace sim {

void Losses::on_lost_memory() {
  for (Member node = 0; node < run_.scenario.group.size(); ++node)
    if (!run_.history.is_blank(node) && run_.nodes.state(node) != NodeState::absent) return;
  wiped_ = told_;
}

Members Losses::witnesses() const {
  Members running, leading;
  for (Member node = 0; node < run_.scenario.group.size(); ++node) {
    if (!run_.nodes.runs(node)) continue;
    running.push_back(node);
    if (run_.terms.leads(node)) leading.push_back(node);
  }
  return leading.empty() ? running : leading;
}

std::uint64_t Losses::count() const {
  const History& history = run_.history;
  BitSet kept;
  core::Seq next = 0;
  core::Epoch newest = 0;
  for (const Member node : history.orders_may_differ() ? Members{} : witnesses()) {
    next = std::max(next, history.next(node));
    history.order_at(node).each([&](std::size_t event) {
      kept.insert(event);
      newest = std::max(newest, history.facts(static_cast<EventIndex>(event)).epoch);
    });
  }
  const auto is_lost = [&](EventIndex event) {
    const EventFacts& facts = history.facts(event);
    return !kept.has(event) && (facts.seq == 0 || facts.seq < next || facts.epoch < newest || wiped_.has(event));
  };
  std::uint64_t lost = 0;
  told_.minus(kept).each([&](std::size_t index) {
    const auto event = static_cast<EventIndex>(index);
    const auto [first, last] = copies_.equal_range(event);
    if (is_lost(event) && std::all_of(first, last, [&](const auto& copy) { return is_lost(copy.second); })) ++lost;
  });
  return lost;
}

}  // namespace sim
