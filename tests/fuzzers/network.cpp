// Targets for what comes from the network.
#include <boost/asio/write.hpp>
#include <sstream>

#include "core/base/check.hpp"
#include "net/city/lamps.hpp"
#include "net/city/original_lights.hpp"
#include "net/discovery/bootstrap.hpp"
#include "net/http/server.hpp"
#include "net/secure/datagram_seal.hpp"
#include "net/secure/token.hpp"
#include "net/status/tail_feed.hpp"
#include "net/wire/message_codec.hpp"
#include "net/wire/raw_entries.hpp"
#include "tests/fuzzers/targets.hpp"
#include "tests/net/gateway_fixture.hpp"
#include "tests/net/peers.hpp"
#include "tests/net/test_node.hpp"

namespace fuzzers {

namespace {

std::vector<std::string> lines_in(std::string_view bytes) {
  std::vector<std::string> all;
  std::istringstream in{std::string(bytes)};
  for (std::string line; all.size() < 20 && std::getline(in, line);) all.push_back(line);
  return all;
}

struct NoTransport final : net::LightsTransport {
  void broadcast(std::string_view) override {}
  void send(const boost::asio::ip::udp::endpoint&, std::string_view) override {}
};

}  // namespace

// A connection of a member, in two parts. What is accepted must survive another encoding.
void frames(std::string_view bytes) {
  const core::Config group = tests::group_of(3);
  const net::MessageCodec codec(group, "demo");
  net::Frames connection("demo");
  for (const std::string_view part : {bytes.substr(0, bytes.size() / 2), bytes.substr(bytes.size() / 2)}) {
    connection.feed(part);
    while (const auto frame = connection.next()) {
      const auto read = codec.decode(*frame, connection.form());
      if (const auto* message = std::get_if<core::Message>(&read))
        core::check(codec.decode(codec.encode(*message, net::Form::binary), net::Form::binary) == read,
                    "it is the same again");
    }
    connection.shrink();
  }
}

// A connection of a client, at a node where an ambulance is on its way.
void lines(std::string_view bytes) {
  tests::CallFixture city;
  tests::TestNode member;
  member.members.apps.of<core::CityPlan>().lights.intersections = 2;
  member.reports[core::EventId::of(2, 1)].state = core::CauseReport::State::awaited;
  net::ClientApi api{member};
  net::Lamps lamps;
  lamps.set_plan(member.members.apps.of<core::CityPlan>().lights);
  const auto client = std::make_shared<tests::TestConnection>();
  for (const std::string& line : lines_in(bytes)) {
    client->has_key = line.size() % 2 == 0;
    static_cast<void>(
        net::token_in_line(line) == "secret" || net::token_in_authorization(line) == "secret" ||
        net::entries_in_raw_line(line) || city.gateway.on_line(city.now, line, client) ||
        lamps.on_line(
            city.now, line, client, member.members, 0, [](const auto&) {}, [](auto) { return net::Json(); }) ||
        api.on_line(line, client));
    city.pass(core::Duration::ms(200));
  }
  for (; member.hold_timers > 0; --member.hold_timers) api.on_hold_timer();
}

// Datagrams, one a line, to all that listens for some; and requests to the registry.
void beacons(std::string_view bytes) {
  static const net::GroupKeys keys({std::string(32, 'k')}, "demo");
  const net::Sender self;
  net::DatagramSeal seal(keys, self);
  net::Bootstrap founding({.group = "demo", .expect = 3}, tests::peer(1), {});
  net::Membership members(tests::bootstrap_config({1, 2, 3}));
  tests::GatewayFixture city;
  NoTransport transport;
  const core::LightsPlan plan;
  net::OriginalLights lights({13, "n13", 6013}, plan, transport);
  for (const std::string& datagram : lines_in(bytes)) {
    city.now = city.now + core::Duration::s(1);
    core::check(seal.open(datagram).content.empty(), "nobody makes a seal without the key");
    const auto read = net::decode_announcement(datagram);
    if (const auto* heard = std::get_if<net::Announcement>(&read)) {
      founding.on_announcement(city.now, *heard), founding.on_timer(city.now), members.update_address(heard->node);
      if (heard->membership) members.merge(*heard->membership);
      static_cast<void>(net::encode(*heard));
    }
    city.gateway.directory().on_beacon(datagram);
    static_cast<void>(city.gateway.directory().registry(datagram, 0));
    lights.on_datagram(city.now, datagram, {boost::asio::ip::address_v4::loopback(), 6001}, {true, {13}});
    lights.on_timer(city.now, {true, {13}});
  }
}

// A real connection to the server.
void http(std::string_view bytes) {
  namespace ip = boost::asio::ip;
  const tests::TestNode member;
  net::HttpSite site{{"demo"}, {}, "/events", [](std::string_view last) { return std::string(last); }};
  site.pages["/"] = [] { return net::HttpAnswer{200, "text/plain", "hello"}; };
  site.feeds["/tail"] = [&](const net::FeedRequest& request) { return tools::open_tail(member, request); };
  boost::asio::io_context io;
  const net::HttpServer server(io, {ip::address_v4::loopback(), 0}, site);
  ip::tcp::socket client(io);
  try {
    client.connect(server.at());
  } catch (const boost::system::system_error& failure) {
    if (failure.code() == boost::asio::error::interrupted) return;  // by libFuzzer's timer
    throw;
  }
  client.set_option(ip::tcp::socket::linger(true, 0));  // or the ports would be used up
  boost::asio::write(client, boost::asio::buffer(bytes.substr(0, 32 << 10)));
  io.poll();
  client.close();
  io.poll();
}

}  // namespace fuzzers
