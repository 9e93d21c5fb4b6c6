#include "sim/search/styles/failover_reader.hpp"

#include <algorithm>

#include "sim/scenario/units.hpp"

namespace sim {

namespace {

// Null: nobody led just before.
const Term* newest_term_at(core::Instant at, const std::vector<Term>& terms) {
  const auto newest =
      std::find_if(terms.rbegin(), terms.rend(), [&](const Term& one) { return one.from < at && one.to >= at; });
  return newest == terms.rend() ? nullptr : &*newest;
}

bool is_brief_claim(const Term& term) {
  return term.ended_by != Term::End::next_term && term.length() < core::Duration::ms(500);
}

}  // namespace

FailoverTimes failovers_after(const std::vector<core::Duration>& isolations, const std::vector<Term>& terms) {
  std::vector<core::Duration> times;
  for (const core::Duration isolation : isolations) {
    const core::Instant at = core::Instant{} + isolation;
    const Term* const old = newest_term_at(at, terms);
    if (old == nullptr) continue;
    const auto next = std::ranges::find_if(
        terms, [&](const Term& one) { return one.from >= at && one.leader != old->leader && !is_brief_claim(one); });
    if (next != terms.end() && next->from - at < kLongestFailover) times.push_back(next->from - at);
  }
  std::ranges::sort(times);
  if (!times.empty()) return {core::Duration::s(times[times.size() / 2].ns / core::Duration::s(1).ns), ""};
  if (isolations.empty()) return {};
  const std::string why = newest_term_at(core::Instant{} + isolations.front(), terms) == nullptr
                              ? "the calibration run saw no leader within " + show(isolations.front()) +
                                    "; if the servers start slowly, add `observe.ready`"
                              : "no other node led within " + show(kLongestFailover) +
                                    " of the leader's isolation; if one should, look for a bug in the election, or "
                                    "shorten its timers";
  return {{}, "faults may be too short for a failover: " + why};
}

}  // namespace sim
