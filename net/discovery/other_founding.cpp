#include "net/discovery/other_founding.hpp"

namespace net {

bool OtherFounding::on_announcement(core::Instant now, const Announcement& announcement) {
  if (!own_.membership || !announcement.founded) return false;
  const GroupId id = announcement.group_id;
  const bool other =
      announcement.config != own_.bootstrap.config || (id != 0 && own_.group_id() != 0 && id != own_.group_id());
  const core::Id128 node = announcement.node.identity.id;
  if (!other && node != own_.self.id && ours_.size() < kMaxPlaces) ours_[node] = now;
  if (!other || !announcement.membership || theirs_.size() >= kMaxPlaces) return other;
  if (announcement.membership->config().restores < own_.membership->config().restores) return true;
  // Another group may well have a member with this id, elsewhere.
  const core::Member there = announcement.membership->place_of(own_.self.id),
                     here = own_.membership->place_of(own_.self.id);
  if (there == core::kNobody || here == core::kNobody) return true;
  const Address &expected = announcement.membership->peers()[there].address,
                &address = own_.membership->peers()[here].address;
  if (expected.host != address.host || expected.tcp_port != address.tcp_port) return true;
  theirs_[node] = now;
  their_members_ = announcement.membership->peers().size();
  return true;
}

// Nodes of its own founding count for longer: they announce themselves less often than those that miss a member.
bool OtherFounding::prevails(core::Instant now) {
  std::erase_if(theirs_, [&](const auto& one) { return now - one.second > core::Duration::s(2); });
  std::erase_if(ours_, [&](const auto& one) { return now - one.second > core::Duration::s(600); });
  if (theirs_.empty() ||
      std::pair(theirs_.size(), their_members_) <= std::pair(ours_.size() + 1, own_.membership->peers().size())) {
    since_.reset();
    return false;
  }
  if (!since_) since_ = now;
  return now - *since_ > core::Duration::s(3);
}

}  // namespace net
