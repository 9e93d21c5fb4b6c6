// CHECK, which a member sends to another before it exchanges messages with that process, and now and then afterwards:
// "this is my group, and this I have seen of your disk". The answer, CHECKED, has the same fields: "my disk is this
// far". A member whose disk is behind what was seen gives no answer; it drops its state.
#pragma once

#include "net/discovery/group_file.hpp"
#include "net/store/seen_peers.hpp"

namespace net {

struct PeerCheck {
  GroupId founding_id = 0, group_id = 0;  // see GroupFile
  core::Member from = 0, to = 0;
  core::Seq from_since = 0, to_since = 0;  // which of the members that have had these places: see Tenure
  std::uint64_t start = 0;                 // of the sender
  SeenPeer disk{};                         // of the member that is checked
  std::uint64_t last_event = 0;            // CHECK: the highest number of an event of that memory in the sender's log
  std::uint64_t datagrams = 0;             // that have come from the receiver
  std::uint64_t store_version = 1;         // the newest of the key-value store that the sender knows

  [[nodiscard]] Json to_json(const char* type, const std::string& group) const;
  static PeerCheck from_json(const Json& json, std::size_t members);  // throws BadValue

  [[nodiscard]] bool is_of_other_founding(const GroupFile& own) const {
    return founding_id != own.founding_id() || (group_id != 0 && own.group_id() != 0 && group_id != own.group_id());
  }
};

// The disk of the member that is checked.
struct OwnDisk {
  std::uint64_t memory = 0;
  std::span<const std::uint64_t> starts;  // see GroupFile; the last is that of this process
  core::DiskPosition at_start, now;
  std::uint64_t last_event = 0;
};

// What the sender has seen that the disk lacks: "a later start"; empty: nothing.
std::string_view seen_beyond(const OwnDisk& own, const PeerCheck& check);

}  // namespace net
