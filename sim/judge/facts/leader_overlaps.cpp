#include "sim/judge/facts/leader_overlaps.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "sim/judge/verdict/names.hpp"

namespace sim {

void LeaderOverlaps::on(const core::Record& record) {
  using core::Kind;
  if (record.kind == Kind::role && record.role == core::Role::leader) {
    any_led_ = true;
    return leaders_.on_lead(record.node, record.at);
  }
  if (record.kind == Kind::resume) return leaders_.on_resume(record.node, record.at);
  if (record.kind != Kind::role && record.kind != Kind::pause && record.kind != Kind::crash) return;
  end_term(record.node, record.at);
  if (record.kind == Kind::role) leaders_.on_step_down(record.node);
  if (record.kind == Kind::pause) leaders_.on_pause(record.node);
  if (record.kind == Kind::crash) leaders_.on_crash(record.node);
}

void LeaderOverlaps::on_disks(const Connectivity& connectivity, std::size_t nodes, core::Instant at) {
  if (!std::exchange(any_hung_, connectivity.any_hangs()) && !any_hung_) return;
  for (Member node = 0; node < nodes; ++node) {
    if (connectivity.live(node)) {
      leaders_.on_resume(node, at);
    } else if (connectivity.runs(node)) {
      end_term(node, at);
      leaders_.on_pause(node);
    }
  }
}

void LeaderOverlaps::end(core::Instant at) {
  while (leaders_.all().size() > 1) {
    const Member newest = leaders_.all().rbegin()->second;
    end_term(newest, at);
    leaders_.on_step_down(newest);
  }
}

void LeaderOverlaps::end_term(Member node, core::Instant at) {
  const std::set<RunningLeaders::Leader>& running = leaders_.all();
  if (running.size() < 2) return;
  const auto own = std::ranges::find(running, node, &RunningLeaders::Leader::second);
  if (own == running.end()) return;
  const auto& [since, second] = own == running.begin() ? *std::next(own) : *own;
  if (since < at) overlaps_.push_back({{since, at}, running.begin()->second, second});
}

Expectation LeaderOverlaps::answer(const Scenario& scenario) const {
  const Duration limit = scenario.expect.two_leaders_at_most.value();
  Expectation answer{.name = "two_leaders_at_most", .held = true, .detail = "no two running nodes led at once"};
  if (!any_led_) {
    answer.detail = "no node ever led";
    answer.judged = 0;
  }
  const std::optional<TwoLeaders> longest = longest_of(overlaps_);
  if (!longest) return answer;
  answer.held = longest->length() <= limit;
  answer.detail = text_of(*longest, scenario.group) + "; the limit is " + in_seconds(limit);
  answer.reason = "too long";
  answer.evidence.at = longest->from;
  return answer;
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
