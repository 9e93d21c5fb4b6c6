// Notices that this node is in the wrong one of two groups that both count it as a member: its folder is that of an
// earlier founding, or it has founded a group anew while the others were down. The smaller side gives up, unless it was
// restored later.
#pragma once

#include <map>
#include <optional>

#include "net/discovery/group_file.hpp"

namespace net {

class OtherFounding {
 public:
  // REQUIRES: the file outlives this.
  explicit OtherFounding(const GroupFile& own) : own_{own} {}

  // True: it is of another founding, and tells nothing about this node's group.
  bool on_announcement(core::Instant now, const Announcement& announcement);
  // For some seconds, more nodes of the other founding are heard than of this one; if as many, that has more members.
  // To be called regularly.
  bool prevails(core::Instant now);

 private:
  const GroupFile& own_;
  std::map<core::Id128, core::Instant> ours_, theirs_;  // when last heard
  std::size_t their_members_ = 0;
  std::optional<core::Instant> since_;
};

}  // namespace net
