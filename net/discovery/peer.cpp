#include "net/discovery/peer.hpp"

#include <algorithm>
#include <array>
#include <boost/asio/ip/address.hpp>
#include <charconv>
#include <chrono>
#include <random>

#include "core/group/settings.hpp"
#include "net/wire/hex.hpp"
#include "net/wire/json_fields.hpp"
#include "net/wire/json_value.hpp"

namespace net {
namespace {

constexpr std::array<std::size_t, 4> kDashes{8, 13, 18, 23};
constexpr std::size_t kUuidLength = 36;

std::optional<std::uint64_t> number_in(std::string_view text, int base) {
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number, base);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return number;
}

}  // namespace

std::string text_of(core::Id128 id) {
  if (id.high == 0) return std::to_string(id.low);
  std::string text = hex_of(id.high) + hex_of(id.low);
  for (const std::size_t dash : kDashes) text.insert(dash, 1, '-');
  return text;
}

std::optional<core::Id128> id_in(std::string_view text) {
  if (text.size() != kUuidLength) {
    const auto number = number_in(text, 10);
    return number ? std::optional{core::Id128{0, *number}} : std::nullopt;
  }
  std::string digits(text);
  for (std::size_t i = kDashes.size(); i-- > 0;) {
    if (digits[kDashes[i]] != '-') return std::nullopt;
    digits.erase(kDashes[i], 1);
  }
  const auto high = number_in(std::string_view(digits).substr(0, 16), 16);
  const auto low = number_in(std::string_view(digits).substr(16), 16);
  if (!high || !low) return std::nullopt;
  return core::Id128{*high, *low};
}

core::Id128 make_id() {
  std::random_device chance;
  const auto random = [&] { return std::uint64_t{chance()} << 32 | chance(); };
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const auto ms = static_cast<std::uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(now).count());
  return {ms << 16 | 0x7000 | (random() & 0x0FFF), 0x8000'0000'0000'0000 | (random() >> 2)};
}

GroupId make_group_id() {
  return make_id().low;
}

GroupId group_id_at(const Json& json, const char* key) {
  const auto id = json.contains(key) ? number_in(text_at(json, key), 16) : 0;
  if (!id) throw BadValue(std::string("`") + key + "` is not a hexadecimal number");
  return *id;
}

std::string name_for(core::Id128 id) {
  return id.high == 0 ? "n" + std::to_string(id.low) : "n-" + hex_of(id.low).substr(10);
}

bool BootstrapConfig::contains(core::Id128 node) const {
  return std::any_of(founders.begin(), founders.end(), [&](const Identity& one) { return one.id == node; });
}

std::string founder_names(const BootstrapConfig& config) {
  std::string words;
  for (std::size_t i = 0; i < config.founders.size(); ++i) {
    if (i > 0) words += i + 1 == config.founders.size() ? " and " : ", ";
    words += config.founders[i].name;
  }
  return words;
}

core::Config config_of(const BootstrapConfig& config, core::Config settings) {
  settings.members.clear();
  for (const Identity& identity : config.founders)
    settings.members.push_back({identity.name, identity.id, identity.rank, true});
  core::Id128 id;  // the id of a reserved place: one that no founder has
  for (std::size_t place = config.founders.size(); place < config.places; ++place) {
    do ++id.low;
    while (config.contains(id));
    settings.members.push_back({"place-" + std::to_string(place), id, INT64_MIN, false});
  }
  settings.apps.set_founders(config.founders.size());
  core::seal(settings);
  return settings;
}

Json to_json(const Identity& identity) {
  return {{"id", text_of(identity.id)}, {"name", identity.name}, {"rank", identity.rank}};
}

Json to_json(const Peer& peer) {
  Json json = to_json(peer.identity);
  json["host"] = peer.address.host;
  json["tcp_port"] = peer.address.tcp_port;
  json["udp_port"] = peer.address.udp_port;
  json["boot"] = peer.address.boot;
  return json;
}

Json to_json(const BootstrapConfig& config) {
  Json founders = Json::array();
  for (const Identity& identity : config.founders) founders.push_back(to_json(identity));
  Json json{{"founders", founders}, {"places", config.places}};
  if (config.id != 0) json["id"] = hex_of(config.id);
  if (config.restores != 0) json["restores"] = config.restores;
  return json;
}

Identity identity_in(const Json& json) {
  Identity identity;
  const auto id = id_in(text_at(json, "id"));
  if (!id) throw BadValue("`id` is neither a whole number nor a UUID");
  identity.id = *id;
  identity.name = name_at(json, "name");
  identity.rank = signed_at(json, "rank");
  if (identity.rank == INT64_MIN) throw BadValue("`rank` is too small");
  return identity;
}

Peer peer_in(const Json& json) {
  Peer peer{identity_in(json), {}};
  Address& at = peer.address;
  at.host = text_at(json, "host");
  boost::system::error_code error;
  boost::asio::ip::make_address(at.host, error);
  if (error && !at.host.empty()) throw BadValue("`host` " + at.host + " is not an IP address");
  at.tcp_port = static_cast<std::uint16_t>(number_at(json, "tcp_port", UINT16_MAX));
  at.udp_port = static_cast<std::uint16_t>(number_at(json, "udp_port", UINT16_MAX));
  at.boot = number_at(json, "boot", core::kCounterLimit / 2);  // it may become an incarnation
  return peer;
}

BootstrapConfig bootstrap_config_in(const Json& json) {
  BootstrapConfig config;
  config.places = number_at(json, "places", kMaxPlaces);
  config.id = group_id_at(json, "id");
  if (json.contains("restores")) config.restores = number_at(json, "restores", UINT32_MAX);
  for (const Json& one : list_at(json, "founders", kMaxPlaces)) config.founders.push_back(identity_in(one));
  const auto& founders = config.founders;
  const bool sorted = std::adjacent_find(founders.begin(), founders.end(), [](const Identity& a, const Identity& b) {
                        return a.id >= b.id;
                      }) == founders.end();
  if (founders.empty() || !sorted || config.places < founders.size())
    throw BadValue("`founders` is not a sorted list that fits `places`");
  return config;
}

}  // namespace net
