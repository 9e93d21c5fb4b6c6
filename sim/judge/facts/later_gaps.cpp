#include "sim/judge/facts/later_gaps.hpp"

#include <algorithm>

namespace sim {

void add_later_gaps(Judgement& judgement, const std::vector<core::Instant>& terms, const Strikes& strikes,
                    const std::vector<Span>& hung, core::Instant ended) {
  if (terms.empty()) return;
  const core::Instant elected = terms.front();
  judgement.first_election = elected - core::Instant{};
  const auto ends_with_old_leader = [&](const Span& gap) {
    const bool has_new_term = std::ranges::upper_bound(terms, gap.from) != std::ranges::upper_bound(terms, gap.to);
    const bool loses_quorum = std::ranges::binary_search(judgement.without_quorum, gap.to, {}, &Span::from);
    return !has_new_term && !loses_quorum && gap.to != ended;
  };
  judgement.failovers = hung;
  for (const Span& gap : judgement.leaderless) {
    if (gap.from < elected) continue;
    const Duration length = gap.to - gap.from;
    judgement.longest_later = std::max(judgement.longest_later, length);
    judgement.later_in_all = judgement.later_in_all + length;
    const bool is_counted = std::ranges::binary_search(hung, gap.to, {}, &Span::to);
    if (!is_counted && strikes.has_caused(gap) && !ends_with_old_leader(gap)) judgement.failovers.push_back(gap);
  }
  std::ranges::sort(judgement.failovers, {}, &Span::to);
  for (const Span& failover : judgement.failovers)
    judgement.longest_failover = std::max(judgement.longest_failover, failover.length());
  for (const Span& gap : judgement.without_quorum)
    if (gap.from >= elected) judgement.later_in_all = judgement.later_in_all + (gap.to - gap.from);
}

}  // namespace sim
