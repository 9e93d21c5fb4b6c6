#include "sim/judge/deadlines/well_quorum.hpp"

#include <algorithm>

#include "sim/judge/deadlines/time_limits.hpp"
#include "sim/judge/facts/troubled_members.hpp"
#include "sim/scenario/link_kinds.hpp"

namespace sim {
std::uint64_t needed_bandwidth(const Scenario& scenario, std::uint64_t load) {
  const std::int64_t heartbeats = Duration::s(1).ns / scenario.group.timing.heartbeat_interval.ns;
  return std::max(kWellLink.bits_per_second, static_cast<std::uint64_t>(heartbeats) * kWellLink.bits_per_second / 2) +
         load * kWellLink.times_load;
}

WellQuorumFinder::WellQuorumFinder(const GroupFacts& sources)
    : sources_{sources}, load_{peak_bits_per_second(sources.scenario.workload)} {}

bool WellQuorumFinder::is_well(Member member) const {
  return sources_.connectivity.live(member) && sources_.electorate.remembering().has(member) &&
         sources_.electorate.may_lead(member) && sources_.conditions.clock_is_right(member) &&
         sources_.conditions.sync(member) < Duration::forever();
}

BitSet WellQuorumFinder::well_among(const BitSet& candidates) const {
  BitSet well;
  candidates.each([&](std::size_t member) {
    if (is_well(static_cast<Member>(member))) well.insert(member);
  });
  return well;
}

std::optional<BitSet> WellQuorumFinder::troubled(Duration tolerated) {
  std::uint64_t events = 0;  // bits a second, as of one burst
  for (const PlannedEvent& event : sources_.scenario.events)
    events += event.size * 8ULL / (kSpread.ns / Duration::s(1).ns);
  // An event takes two round trips, and a window must hold the load of that time.
  const auto window_ms = static_cast<std::int64_t>(TimeLimits::kWindow.bytes * 8'000 / (load_ + 1));
  const Duration longest = std::max(Duration::ms(window_ms / 2), sources_.scenario.group.timing.heartbeat_interval);
  const LinkKind worst{std::max(tolerated, std::min(sources_.conditions.claim_timeout(), longest)), kWellLink.loss_ppm,
                       needed_bandwidth(sources_.scenario, load_ + events)};
  const core::Config& group = sources_.scenario.group;
  return troubled_members(sources_.electorate, sources_.connectivity, sources_.conditions, worst,
                          group.takeover == core::Takeover::never ? nullptr : &group);
}

std::optional<WellQuorum> WellQuorumFinder::find(Member leader, Spare spare) {
  const BitSet well = well_among(sources_.electorate.remembering());
  if (!sources_.electorate.is_quorum(well)) return std::nullopt;
  const core::Timing& timing = sources_.scenario.group.timing;
  const Duration slowest = std::max(timing.election_timeout, timing.heartbeat_interval);
  for (Duration pace = timing.heartbeat_interval; pace <= slowest; pace = pace * 2)
    if (auto found = find_within({pace, spare}, well, leader)) return found;
  return std::nullopt;
}

std::optional<WellQuorum> WellQuorumFinder::find_within(const Need& need, BitSet candidates, Member leader) {
  BitSet quick;
  candidates.each([&](std::size_t member) {
    if (sources_.conditions.sync(static_cast<Member>(member)) <= need.pace) quick.insert(member);
  });
  if (!sources_.electorate.is_quorum(quick)) return std::nullopt;
  Members members;
  quick.each([&](std::size_t member) { members.push_back(static_cast<Member>(member)); });
  if (quick.has(leader)) {
    Members around = members;
    std::erase_if(around, [&](Member other) { return other != leader && !well_connected(leader, other, need); });
    if (auto found = quorum_among(std::move(around), need)) return found;
  }
  return quorum_among(std::move(members), need);
}

// Leaves out the members with the fewest good links until all that are left are connected to each other.
std::optional<WellQuorum> WellQuorumFinder::quorum_among(Members members, const Need& need) {
  const bool alike = sources_.conditions.links_alike() && sources_.connectivity.all_open();
  if (alike && members.size() > 1) {
    const Duration left = need.pace - sources_.conditions.between(members[0], members[1]).round_trip;
    std::erase_if(members, [&](Member member) { return sources_.conditions.sync(member) > left; });
  }
  std::vector<Members> apart(members.size());  // by place in `members`: the others to which there is no good link
  for (std::size_t i = 0; i < members.size() && !alike; ++i)
    for (std::size_t j = 0; j < i; ++j)
      if (!well_connected(members[i], members[j], need)) apart[i].push_back(members[j]), apart[j].push_back(members[i]);
  if (alike && members.size() > 1 && !well_connected(members[0], members[1], need)) return std::nullopt;
  for (;;) {
    const auto worst = std::max_element(apart.begin(), apart.end(),
                                        [](const Members& a, const Members& b) { return a.size() < b.size(); });
    if (worst == apart.end() || worst->empty()) break;
    const auto place = worst - apart.begin();
    const Member gone = members[static_cast<std::size_t>(place)];
    members.erase(members.begin() + place), apart.erase(worst);
    for (Members& others : apart) std::erase(others, gone);
  }
  BitSet left;
  for (const Member member : members) left.insert(member);
  if (!sources_.electorate.is_quorum(left)) return std::nullopt;
  return measured(std::move(left));
}

bool WellQuorumFinder::well_connected(Member a, Member b, const Need& need) {
  return sources_.connectivity.open({a, b}) && sources_.connectivity.open({b, a}) && fast_enough(a, b, need);
}

bool WellQuorumFinder::are_quick(Member a, Member b) const {
  return fast_enough(a, b, {sources_.scenario.group.timing.heartbeat_interval});
}

bool WellQuorumFinder::fast_enough(Member a, Member b, const Need& need) const {
  const Conditions::LinkQuality link = sources_.conditions.between(a, b);
  const Duration sync = std::max(sources_.conditions.sync(a), sources_.conditions.sync(b));
  const bool load_counts = need.spare == Spare::all_links || sources_.conditions.is_thinned(a, b);
  return link.round_trip + sync <= need.pace && link.loss_ppm <= kWellLink.loss_ppm &&
         link.bits_per_second >= needed_bandwidth(sources_.scenario, load_counts ? load_ : 0);
}

WellQuorum WellQuorumFinder::measured(BitSet members) const {
  const bool alike = sources_.conditions.links_alike() && sources_.connectivity.all_open();
  WellQuorum quorum{.members = std::move(members), .pace = {}, .loss_ppm = 0, .bits_per_second = UINT64_MAX};
  Duration sync, round_trip;
  std::size_t last = 0;
  const auto include = [&](std::size_t a, std::size_t b) {
    const Conditions::LinkQuality link = sources_.conditions.between(static_cast<Member>(a), static_cast<Member>(b));
    round_trip = std::max(round_trip, link.round_trip);
    quorum.add_loss_and_bandwidth(link);
  };
  quorum.members.each([&](std::size_t a) {
    sync = std::max(sync, sources_.conditions.sync(static_cast<Member>(a)));
    if (!alike) quorum.members.each([&](std::size_t b) { b < a ? include(a, b) : void(); });
    last = a;
  });
  if (alike && last > 0) include(last, 0);
  quorum.pace = round_trip + sync;
  return quorum;
}

}  // namespace sim
