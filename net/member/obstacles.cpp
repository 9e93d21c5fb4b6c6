#include "net/member/obstacles.hpp"

#include <algorithm>
#include <vector>

#include "core/group/settings.hpp"

namespace tools {

std::string divergence_of(const core::Node& node) {
  const std::optional<std::string>& lost = node.parts().participation.divergence();
  if (!lost) return "";
  return *lost +
         ". Its directory keeps them, and `tail` reads them here. To go on with them, stop all members and `restore` "
         "from this directory; to go on without them, stop this member and start it with an empty one";
}

std::string wait_for_voters(const core::Node& node, const core::Config& named) {
  const core::StartDoubt& doubt = node.parts().doubt;
  if (!doubt.waits()) return "";
  std::string names;
  for (const core::Member member : doubt.missing()) names += (names.empty() ? "" : ", ") + named.members[member].name;
  return "waits up to " + core::in_whole_units(core::StartDoubt::patience(named.timing)) + " for " + names +
         ", since the whole group has started again";
}

// A member that has lost its state sends only RECOVER. So it is heard, but its link does not count as two-way.
std::string lack_of_quorum(const core::Node& node, const core::Config& config) {
  const core::PeerTable& peers = node.parts().peers;
  std::size_t recovering = 0;
  for (core::Member member = 0; member < config.size(); ++member)
    if (node.voters().has(member) && peers.links().hears(member) && !peers.links().two_way(member) &&
        peers.view(member).not_a_candidate && !peers.view(member).has_followed)
      ++recovering;
  const std::size_t voters = node.voters().count();
  if (voters - recovering >= config.quorum_of(voters)) return "hears no quorum of the group";
  return "hears no quorum of the group, since too many voters have lost their state, or their disks have gone back in "
         "time. Stop all members, and `restore` from a backup or from the member whose log reaches furthest";
}

// Only the leader knows whom it counts. Of those that answer, it needs the ones with the longest logs.
std::string obstacles_to_removal(const core::Node& node, const core::Config& named, core::Member self,
                                 core::Member leaver) {
  const core::PeerTable& peers = node.parts().peers;
  std::string text;
  const auto add = [&](core::Member member, const std::string& what) {
    text += (text.empty() ? "" : "; ") + named.members[member].name + ' ' + what;
  };
  std::vector<std::pair<core::Seq, core::Member>> logs;
  for (core::Member member = 0; member < named.size(); ++member) {
    if (member == leaver || !node.voters().has(member)) continue;
    const core::PeerView& view = peers.view(member);
    if (member == self)
      logs.emplace_back(node.log().size(), member);
    else if (peers.links().hears(member) && view.not_a_candidate && !view.asks_to_leave)
      add(member, "recovers its state, stops, or has diverged");
    else if (!peers.links().two_way(member))
      add(member, "does not answer");
    else
      logs.emplace_back(view.last.seq, member);
  }
  const std::size_t quorum = named.quorum_of(node.voters().count() - 1);
  if (logs.size() < quorum) return text;
  std::ranges::sort(logs, std::greater{});
  const auto [entries, slowest] = logs[quorum - 1];
  const core::Seq end = std::max(node.commit(), node.parts().sync.wanted());
  if (entries >= end) return "";
  add(slowest, "is still catching up, and lacks " + std::to_string(end - entries) + " events");
  return text;
}

}  // namespace tools
