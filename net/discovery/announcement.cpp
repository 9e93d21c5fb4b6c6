#include "net/discovery/announcement.hpp"

#include "net/wire/hex.hpp"
#include "net/wire/json_fields.hpp"
#include "net/wire/json_value.hpp"

namespace net {
namespace {

constexpr std::uint64_t kSightingVersion = 1;

Announcement read(const Json& json) {
  if (const std::uint64_t version = number_at(json, "version"); version != kSightingVersion)
    throw BadValue("is of version " + std::to_string(version) + "; known: " + std::to_string(kSightingVersion));
  Announcement announcement{.group = name_at(json, "group"), .node = peer_in(field_at(json, "node"))};
  if (announcement.node.address.host.empty()) throw BadValue("`host` is empty");
  announcement.expect = number_at(json, "expect", kMaxPlaces);
  announcement.founded = truth_at(json, "founded");
  announcement.age_ms = number_at(json, "age_ms");
  announcement.group_id = group_id_at(json, "group_id");
  if (const Json& config = field_at(json, "charter"); !config.is_null())
    announcement.config = bootstrap_config_in(config);
  if (const Json& membership = field_at(json, "roster"); !membership.is_null())
    announcement.membership = Membership::from_json(membership);
  if (announcement.founded && !announcement.config) throw BadValue("is founded without a charter");
  if (announcement.membership && (!announcement.founded || announcement.membership->config() != *announcement.config))
    throw BadValue("has another charter in its `roster`");
  return announcement;
}

}  // namespace

std::string encode(const Announcement& announcement) {
  Json json{{"type", "SIGHTING"},
            {"version", kSightingVersion},
            {"group", announcement.group},
            {"node", to_json(announcement.node)},
            {"expect", announcement.expect},
            {"founded", announcement.founded},
            {"charter", announcement.config ? to_json(*announcement.config) : Json()},
            {"roster", announcement.membership ? announcement.membership->to_json() : Json()},
            {"age_ms", announcement.age_ms},
            {"group_id", hex_of(announcement.group_id)}};
  return json.dump();
}

std::variant<Announcement, Unrelated, std::string> decode_announcement(std::string_view text) {
  if (text.size() > Announcement::kMaxBytes) return Unrelated{};
  return announcement_in(parse_received(text));
}

std::variant<Announcement, Unrelated, std::string> announcement_in(const Json& json) {
  if (!json.is_object() || json.value("type", Json()) != "SIGHTING") return Unrelated{};
  try {
    return read(json);
  } catch (const BadValue& bad) {
    return "bad announcement: " + std::string(bad.what());
  }
}

}  // namespace net
