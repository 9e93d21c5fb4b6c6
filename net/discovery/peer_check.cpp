#include "net/discovery/peer_check.hpp"

#include <algorithm>

#include "net/wire/hex.hpp"
#include "net/wire/json_fields.hpp"
#include "net/wire/json_value.hpp"

namespace net {

Json PeerCheck::to_json(const char* type, const std::string& group) const {
  Json json{{"type", type},
            {"group", group},
            {"founding_id", hex_of(founding_id)},
            {"group_id", hex_of(group_id)},
            {"from", from},
            {"to", to},
            {"from_since", from_since},
            {"to_since", to_since},
            {"start", start},
            {"last_event", last_event},
            {"datagrams", datagrams},
            {"store_version", store_version}};
  SeenPeer::fields(disk, [&](const char* key, std::uint64_t value) { json["disk"][key] = value; });
  return json;
}

PeerCheck PeerCheck::from_json(const Json& json, std::size_t members) {
  PeerCheck check{.founding_id = group_id_at(json, "founding_id"),
                  .group_id = group_id_at(json, "group_id"),
                  .from = static_cast<core::Member>(number_at(json, "from", members - 1)),
                  .to = static_cast<core::Member>(number_at(json, "to", members - 1)),
                  .from_since = number_at(json, "from_since"),
                  .to_since = number_at(json, "to_since"),
                  .start = number_at(json, "start"),
                  .last_event = number_at(json, "last_event"),
                  .datagrams = number_at(json, "datagrams")};
  if (json.contains("store_version")) check.store_version = number_at(json, "store_version");
  SeenPeer::fields(check.disk, [&](const char* key, std::uint64_t& value) {
    value = number_at(field_at(json, "disk"), key, core::kCounterLimit / 2);
  });
  return check;
}

// What was seen of an earlier process is compared with the disk as this one has found it: it may have caught up since.
std::string_view seen_beyond(const OwnDisk& own, const PeerCheck& check) {
  const SeenPeer& seen = check.disk;
  if (seen.memory < own.memory) return "";
  const bool too_old =
      seen.start == 0 || (own.starts.size() == GroupFile::kMostStarts && seen.start < own.starts.front());
  if (seen.memory > own.memory || (!too_old && std::ranges::count(own.starts, seen.start) == 0)) return "a later start";
  if (seen.position > (seen.start == own.starts.back() ? own.now : own.at_start)) return "later promises or entries";
  return check.last_event > own.last_event ? "later events" : "";
}

}  // namespace net
