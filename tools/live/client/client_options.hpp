// What a client of a live group is, and what it does by itself.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/apps/city/plan.hpp"
#include "core/base/time.hpp"
#include "net/client/host_names.hpp"

namespace tools {

// Which lamp of the group's lights. Its plan is only for the names of approaches.
struct LampOptions {
  std::string text;  // "1/north"
  core::LampName name;
  core::LightsPlan plan;
};

// How a client finds a node of its group.
struct ServerSearch {
  std::vector<net::HostPort> servers;  // none: it listens to beacons
  std::string host = "127.0.0.1";      // the address of the network to listen to
  std::uint16_t beacon_port = 9999;
  core::Duration timeout = core::Duration::s(15);
  std::string token{};  // that they ask for
  std::string group{};  // "": any
};

struct ClientOptions {
  std::string type;         // car, ambulance, hospital or light
  std::string id;           // of one client, or the beginning of all ids of a fleet
  std::uint32_t fleet = 0;  // how many run at once; 0: one, which a person may control by keys
  ServerSearch search;
  core::Duration heartbeat_interval = core::Duration::s(15);
  std::optional<core::Duration> lasts;  // none: until it is stopped
  core::GeoPoint at{48'780'000, 9'180'000};
  core::Duration crash_every{};        // of each car; 0: by hand
  core::Duration first_crash{};        // of a single car; those of a fleet take turns
  std::uint64_t crashes = UINT64_MAX;  // of all cars together
  std::int64_t beds = 4;
  core::Duration stay = core::Duration::s(30);
  std::optional<core::Duration> leg, handover;
  std::uint64_t seed = 1;
  std::optional<LampOptions> lamp;  // light
  bool by_hand = false, json = false;
};

}  // namespace tools
