// Checks every read of a counter: it is the sum of some of the adds that had begun. With HistoryRules::fresh_reads, it
// also includes all that were acknowledged before it began.
#include <algorithm>

#include "sim/judge/histories/checkers.hpp"
#include "sim/judge/operations/subset_sums.hpp"

namespace tools {
namespace {

// The sums of the positive and of the negative adds that were acknowledged by some time.
struct AcknowledgedAdds {
  core::Instant by{-1};
  std::int64_t up = 0, down = 0;
};

std::vector<std::size_t> successes_by_end(const History& history) {
  std::vector<std::size_t> successes;
  for (std::size_t i = 0; i < history.size(); ++i)
    if (history[i].result == Operation::Result::ok) successes.push_back(i);
  std::ranges::sort(successes, {}, [&](std::size_t i) { return std::pair{history[i].end, i}; });
  return successes;
}

}  // namespace

void check_counter_reads(const History& history, const HistoryRules& options, Contradictions& found) {
  const auto delta_of = [](const Operation& each) { return each.request.at("delta").get<std::int64_t>(); };
  const auto adds = [](const Operation& each) { return each.request.at("type") == "add"; };
  constexpr std::size_t kMostRanges = 256;
  SubsetSums sums{kMostRanges};
  std::vector<AcknowledgedAdds> acknowledged(1);
  auto begun = history.begin();
  for (const std::size_t i : successes_by_end(history)) {
    const Operation& each = history[i];
    if (adds(each)) {
      AcknowledgedAdds next = acknowledged.back();
      next.by = each.end;
      (delta_of(each) > 0 ? next.up : next.down) += delta_of(each);
      if (options.fresh_reads) acknowledged.push_back(next);
      continue;
    }
    if (each.last && !options.fresh_reads) continue;  // check_counter() asks more of it
    for (; begun != history.end() && begun->begin <= each.end; ++begun)
      if (adds(*begun) && begun->result != Operation::Result::failed) sums.add(delta_of(*begun));
    const auto before = std::prev(std::ranges::lower_bound(acknowledged, each.begin, {}, &AcknowledgedAdds::by));
    const std::int64_t least = sums.least() + before->up, most = sums.most() + before->down;
    const std::int64_t value = each.answer.at("value").get<std::int64_t>();
    if (sums.has(value) && value >= least && value <= most) continue;
    found.add("wrong-sum",
              found.node(each) + " answered a read at " + found.time_text(each.end) + " with " + std::to_string(value) +
                  ", which the adds until then cannot make; their sums are between " + std::to_string(least) + " and " +
                  std::to_string(most) + (value >= least && value <= most ? ", with gaps" : ""),
              {i});
  }
}

}  // namespace tools
