#include "sim/judge/facts/troubled_members.hpp"

namespace sim {

std::optional<BitSet> troubled_members(const Electorate& electorate, const Connectivity& connectivity,
                                       const Conditions& conditions, const LinkKind& worst, const core::Config* ranks) {
  const auto bad_peers = [&](std::size_t member, const BitSet& among) {
    BitSet peers;
    among.each([&](std::size_t peer) {
      const core::Link link{static_cast<Member>(member), static_cast<Member>(peer)};
      if (peer == member || !connectivity.open(link)) return;
      if (conditions.is_troubled(link.from, link.to) || !conditions.between(link.from, link.to).is_as_good_as(worst))
        peers.insert(peer);
    });
    return peers;
  };
  BitSet troubled;
  for (const Component& component : connectivity.components()) {
    const BitSet& all = component.members;
    if (!component.majority || all.count() == 1) continue;
    if (conditions.links_alike() && !conditions.any_troubled()) {
      if (!conditions.between(0, 1).is_as_good_as(worst)) return std::nullopt;
      continue;
    }
    all.each([&](std::size_t member) {
      if (!electorate.is_quorum(all.minus(bad_peers(member, all)))) troubled.insert(member);
    });
    const BitSet others = all.minus(troubled);
    others.each([&](std::size_t member) {
      if (bad_peers(member, others).count() > 0) troubled.insert(member);
    });
    if (ranks != nullptr && !electorate.is_quorum(all.minus(troubled))) {
      others.each([&](std::size_t member) {
        const auto is_higher = [&](std::size_t peer) {
          return is_preferred(*ranks, static_cast<Member>(peer), static_cast<Member>(member));
        };
        if (!bad_peers(member, others).any(is_higher)) troubled.erase(member);
      });
    }
    if (!electorate.is_quorum(all.minus(troubled))) return std::nullopt;
  }
  return troubled;
}

}  // namespace sim
