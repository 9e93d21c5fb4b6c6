#include "sim/judge/steps/leader_logs.hpp"

#include "core/group/voters.hpp"

namespace sim {

LeaderLogs::LeaderLogs(const core::Config& group) : members_{group.size()}, founders_{core::founders_of(group)} {}

void LeaderLogs::begin(core::Epoch epoch, core::Point previous) {
  terms_[epoch] = {
      .previous = previous, .acknowledged = std::vector<core::Seq>(members_), .voters = {{0, voters_at(previous)}}};
}

LeaderLogs::Term* LeaderLogs::find(core::Epoch epoch) {
  const auto term = terms_.find(epoch);
  return term == terms_.end() ? nullptr : &term->second;
}

bool LeaderLogs::contains(core::Point end, core::Point entry) const {
  if (entry == core::Point{}) return true;
  for (auto term = terms_.find(end.epoch); term != terms_.end(); term = terms_.find(end.epoch)) {
    const core::Point previous = term->second.previous;
    if (entry.seq > previous.seq) return entry.epoch == end.epoch && entry.seq <= end.seq;
    if (previous.epoch >= end.epoch) break;
    end = previous;
  }
  return false;
}

const core::MemberSet& LeaderLogs::voters_at(core::Point end) const {
  const auto term = terms_.find(end.epoch);
  return term == terms_.end() ? founders_ : std::prev(term->second.voters.upper_bound(end.seq))->second;
}

// The newest commit before it is enough: its leader had all earlier ones.
std::optional<LeaderLogs::Loss> LeaderLogs::loss_at_leader(core::Epoch epoch) const {
  for (auto term = std::reverse_iterator{terms_.lower_bound(epoch)}; term != terms_.rend(); ++term) {
    const core::Point committed{term->first, term->second.committed};
    if (committed.seq == 0) continue;
    if (leader_has(epoch, committed)) break;
    return Loss{committed, epoch};
  }
  return std::nullopt;
}

std::optional<LeaderLogs::Loss> LeaderLogs::loss_of_commit(core::Epoch epoch) const {
  const core::Point committed{epoch, terms_.at(epoch).committed};
  for (auto term = terms_.upper_bound(epoch); term != terms_.end(); ++term)
    if (!leader_has(term->first, committed)) return Loss{committed, term->first};
  return std::nullopt;
}

}  // namespace sim
