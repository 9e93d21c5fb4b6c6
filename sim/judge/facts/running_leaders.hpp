// Which nodes lead and run, since when, and when two did so at once. A paused leader cannot step down, so it counts
// only from when it resumes. The rule `two-leaders` and the expectation `two_leaders_at_most` both go by this.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/group/config.hpp"
#include "sim/judge/verdict/span.hpp"

namespace sim {

class RunningLeaders {
 public:
  using Leader = std::pair<core::Instant, core::Member>;

  void set(core::Member node, bool leads_and_runs, core::Instant at);  // a further epoch changes nothing

  [[nodiscard]] const std::set<Leader>& all() const { return running_; }  // the oldest first
  // Of a run that ends then, in the order of their ends. Each node that ceases to be a running leader adds one: that
  // with the oldest other leader, which is its longest.
  [[nodiscard]] std::vector<TwoLeaders> overlaps(core::Instant end) const;

 private:
  std::set<Leader> running_;
  std::vector<TwoLeaders> overlaps_;
};

std::optional<TwoLeaders> longest_of(const std::vector<TwoLeaders>& overlaps);
// "n5 and n2 both led for 17.764 s, from 12.435 s"
std::string text_of(const TwoLeaders& overlap, const core::Config& group);

}  // namespace sim
