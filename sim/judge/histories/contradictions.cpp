#include "sim/judge/histories/contradictions.hpp"

#include <algorithm>
#include <utility>

#include "sim/judge/verdict/verdict.hpp"

namespace tools {

void Contradictions::add(const std::string& rule, std::string detail, std::vector<std::size_t> operations) {
  if (++counts_[rule] > kKept) return;
  std::sort(operations.begin(), operations.end());
  operations.erase(std::unique(operations.begin(), operations.end()), operations.end());
  kept_.push_back({rule, std::move(detail), std::move(operations)});
}

void Contradictions::add_not_decided(const std::string& why) {
  add(std::string{kNotDecided}, "not decided: " + why, {});
}

void Contradictions::add_untested(const std::string& what) {
  notes_.push_back(sim::untested(what));
}

std::vector<Contradiction> Contradictions::take() {
  for (const auto& [rule, count] : counts_) {
    if (count <= kKept) continue;
    const auto last = std::find_if(kept_.rbegin(), kept_.rend(), [&](const auto& each) { return each.rule == rule; });
    last->detail += " (and " + std::to_string(count - kKept) + " more of this kind)";
  }
  counts_.clear();
  return std::exchange(kept_, {});
}

std::string Contradictions::time_text(core::Instant at) const {
  return options_->timed ? sim::in_seconds(at) : "entry " + std::to_string(at.ns);
}

std::string Contradictions::node(const Operation& operation) const {
  if (operation.client < options_->clients.size()) return options_->clients[operation.client];
  if (operation.node < options_->nodes.size()) return options_->nodes[operation.node];
  return operation.node == core::kNobody ? "a node" : "n" + std::to_string(operation.node + 1);
}

}  // namespace tools
