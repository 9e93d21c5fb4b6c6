#include "sim/judge/facts/running_leaders.hpp"

#include <algorithm>

#include "sim/judge/verdict/names.hpp"

namespace sim {

void RunningLeaders::set(core::Member node, bool leads_and_runs, core::Instant at) {
  const auto own = std::ranges::find(running_, node, &Leader::second);
  if (leads_and_runs == (own != running_.end())) return;
  if (leads_and_runs) {
    running_.emplace(at, node);
    return;
  }
  if (running_.size() > 1) {
    const auto& [since, second] = own == running_.begin() ? *std::next(own) : *own;
    if (since < at) overlaps_.push_back({{since, at}, running_.begin()->second, second});
  }
  running_.erase(own);
}

std::vector<TwoLeaders> RunningLeaders::overlaps(core::Instant end) const {
  RunningLeaders ended = *this;
  while (ended.running_.size() > 1) ended.set(ended.running_.rbegin()->second, false, end);
  return std::move(ended.overlaps_);
}

std::optional<TwoLeaders> longest_of(const std::vector<TwoLeaders>& overlaps) {
  if (overlaps.empty()) return std::nullopt;
  return std::ranges::max(overlaps, {}, &Span::length);
}

std::string text_of(const TwoLeaders& overlap, const core::Config& group) {
  const Names names{group};
  return names.of(overlap.first) + " and " + names.of(overlap.second) + " both led for " +
         in_seconds(overlap.length()) + ", from " + in_seconds(overlap.from);
}

}  // namespace sim
