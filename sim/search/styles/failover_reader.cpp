#include "sim/search/styles/failover_reader.hpp"

#include <algorithm>

#include "sim/scenario/units.hpp"

namespace sim {

FailoverReader::FailoverReader(const std::vector<core::Duration>& isolations) {
  for (const core::Duration from : isolations) trials_.push_back({from});
}

void FailoverReader::on(const core::Record& record) {
  constexpr core::Duration kBriefClaim = core::Duration::ms(500);
  if (record.kind != core::Kind::role && record.kind != core::Kind::crash) return;
  const bool leads = record.kind == core::Kind::role && record.role == core::Role::leader;
  for (Trial& trial : trials_) {
    const core::Duration since = record.at - (core::Instant{} + trial.from);
    if (since < core::Duration{}) {
      std::erase(trial.leaders, record.node);
      if (leads) trial.leaders.push_back(record.node);
    } else if (trial.successor) {
      if (!leads && record.node == trial.successor && since < trial.failover + kBriefClaim) trial.successor.reset();
    } else if (leads && since < kLongest && !trial.leaders.empty() && record.node != trial.leaders.back()) {
      trial.successor = record.node;
      trial.failover = since;
    }
  }
}

core::Duration FailoverReader::timeout() const {
  std::vector<core::Duration> times;
  for (const Trial& trial : trials_)
    if (trial.successor) times.push_back(trial.failover);
  if (times.empty()) return {};
  std::ranges::sort(times);
  return core::Duration::s(times[times.size() / 2].ns / core::Duration::s(1).ns);
}

std::string FailoverReader::warning() const {
  if (trials_.empty() || std::ranges::any_of(trials_, [](const Trial& one) { return one.successor.has_value(); }))
    return {};
  const std::string begin = "faults may be too short for a failover: ";
  if (trials_.front().leaders.empty())
    return begin + "the calibration run saw no leader within " + show(trials_.front().from) +
           "; if the servers start slowly, add `observe.ready`";
  return begin + "no other node led within " + show(kLongest) +
         " of the leader's isolation; if one should, look for a bug in the election, or shorten its timers";
}

}  // namespace sim
