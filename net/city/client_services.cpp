#include "net/city/client_services.hpp"

#include <chrono>

#include "net/wire/json_value.hpp"
#include "net/wire/limits.hpp"

namespace tools {
namespace {

namespace asio = boost::asio;
using boost::system::error_code;

// A line of a car, an ambulance, a hospital or a lamp that was started with another --group.
bool is_for_other_group(std::string_view line, const std::string& group) {
  const auto has = [&](std::string_view word) { return line.find(word) != std::string_view::npos; };
  if (line.size() > net::kMaxDispatchLine || !has(R"("group")") || !(has(R"("client_id")") || has(R"("LAMP")")))
    return false;
  const std::string named = net::text_or_empty(net::parse_received(line), "group");
  return !named.empty() && named != group;
}

// Seconds since 1970, as the original system writes them. Nothing depends on them.
double wall_clock() {
  return std::chrono::duration<double>(std::chrono::system_clock::now().time_since_epoch()).count();
}

}  // namespace

ClientServices::ClientServices(asio::io_context& io, NodeRuntime& runtime, const net::Membership& membership,
                               const NodeOptions& options, net::Lamps& lamps, Log log)
    : io_{io},
      runtime_{runtime},
      membership_{membership},
      options_{options},
      lamps_{lamps},
      log_{std::move(log)},
      gateway_{
          io,  runtime.engine, runtime.config, runtime.self, [this](core::Member member) { return server_of(member); },
          log_},
      beacon_timer_{io},
      lights_timer_{io} {
  lamps_.set_plan(runtime.config.apps.of<core::CityPlan>().lights);
  if (!runtime.config.apps.of<core::CityPlan>().dispatch.on) return;
  const auto host = asio::ip::make_address(options_.host);
  if (options_.originals.registry_port != 0) open_registry(host);
  if (options_.discovery.beacon && host.is_v4()) open_beacons(host.to_v4());
}

void ClientServices::open_registry(const asio::ip::address& host) {
  try {
    registry_.emplace(
        io_, asio::ip::tcp::endpoint(host, options_.originals.registry_port),
        [this](std::string_view request) { return gateway_.directory().registry(request, wall_clock()); });
  } catch (const boost::system::system_error& error) {
    log_("the registry for clients does not run: port " + std::to_string(options_.originals.registry_port) + ": " +
         error.code().message() + "; choose another --registry-port, or 0 for none");
  }
}

void ClientServices::open_beacons(const asio::ip::address_v4& host) {
  const asio::ip::udp::endpoint to(net::broadcast_of(host), options_.discovery.beacon_port);
  beacons_.emplace(io_, host, to, [this](std::string_view bytes, const asio::ip::udp::endpoint&) {
    gateway_.directory().on_beacon(bytes);
  });
  send_beacon();
}

void ClientServices::send_beacon() {
  if (closed_) return;
  gateway_.directory().set_own_clients(gateway_.clients());
  beacons_->send(gateway_.directory().beacon(wall_clock(), options_.group));
  beacon_timer_.expires_after(std::chrono::nanoseconds(options_.discovery.interval.ns));
  beacon_timer_.async_wait(lifetime_.guard([this](error_code error) {
    if (!error) send_beacon();
  }));
}

void ClientServices::begin() {
  if (!options_.originals.lights) return;
  const net::Peer& self = membership_.peers()[runtime_.self];
  original_lights_.emplace(net::OriginalLights::Self{self.identity.id.low, self.identity.name, self.address.udp_port},
                           runtime_.config.apps.of<core::CityPlan>().lights, static_cast<net::LightsTransport&>(*this));
  const auto on_datagram = [this](std::string_view bytes, const asio::ip::udp::endpoint& from) {
    return original_lights_->on_datagram(net::machine_time(), bytes, from, lights_group());
  };
  const net::DiscoveryOptions& discovery = options_.discovery;
  lights_channel_.emplace(io_, asio::ip::make_address_v4(options_.host),
                          asio::ip::udp::endpoint(discovery.multicast_group, discovery.multicast_port), on_datagram);
  runtime_.sockets.set_datagram_fallback(on_datagram);
  run_lights();
}

net::OriginalLights::Group ClientServices::lights_group() const {
  net::OriginalLights::Group group{.leads = runtime_.engine.node().leader() == runtime_.self, .members = {}};
  for (const net::Peer& peer : membership_.peers()) group.members.insert(peer.identity.id.low);
  return group;
}

void ClientServices::run_lights() {
  if (closed_) return;
  const core::Instant next = original_lights_->on_timer(net::machine_time(), lights_group());
  lights_timer_.expires_at(std::chrono::steady_clock::time_point(std::chrono::nanoseconds(next.ns)));
  lights_timer_.async_wait(lifetime_.guard([this](error_code error) {
    if (!error) run_lights();
  }));
}

bool ClientServices::on_line(std::string_view line, const std::shared_ptr<net::ClientConnection>& connection) {
  if (is_for_other_group(line, options_.group)) {
    connection->send(net::dumped({{"type", "ERROR"}, {"reason", "this node is of group " + options_.group}}));
    return true;
  }
  if (gateway_.on_line(line, connection)) return true;
  const auto on_report = [this](const core::LampReport& report) {
    runtime_.engine.step(net::DeviceReport{core::bytes_of(report)});
  };
  const auto address = [this](core::Member member) { return address_of(member); };
  return lamps_.on_line(net::machine_time(), line, connection, runtime_.config, runtime_.self, on_report, address);
}

void ClientServices::close() {
  closed_ = true;
  gateway_.close();
}

std::optional<net::Server> ClientServices::server_of(core::Member member) const {
  if (member >= membership_.peers().size()) return std::nullopt;
  const net::Peer& peer = membership_.peers()[member];
  if (peer.address.host.empty()) return std::nullopt;
  return net::Server{member, net::text_of(peer.identity.id), peer.address.host, peer.address.tcp_port};
}

net::Json ClientServices::address_of(core::Member member) const {
  if (member >= membership_.peers().size()) return nullptr;
  const net::Address& address = membership_.peers()[member].address;
  return {{"host", address.host}, {"tcp_port", address.tcp_port}};
}

}  // namespace tools
