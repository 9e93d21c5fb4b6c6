// After a request that has taken long, clients wait. Only lower bounds of times are checked: a busy machine keeps them.
#include <boost/asio/write.hpp>
#include <catch2/catch.hpp>
#include <thread>

#include "net/http/server.hpp"
#include "net/mesh/incoming_connections.hpp"
#include "net/mesh/mesh.hpp"
#include "net/port/client_turn.hpp"
#include "net/secure/credentials.hpp"
#include "tests/net/messages.hpp"
#include "tests/support/addresses.hpp"
#include "tests/support/until.hpp"

namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using namespace std::chrono_literals;
using Steady = std::chrono::steady_clock;

const tcp::endpoint kAnyPort{asio::ip::address_v4::loopback(), 0};

// Only its first request is costly.
struct Served final : net::LineHandler, net::MessageHandler {
  std::vector<Steady::time_point> ends;
  void work() {
    const core::Duration enough = net::thread_time() + core::Duration::ms(ends.empty() ? 100 : 0);
    while (net::thread_time() < enough) continue;
    ends.push_back(Steady::now());
  }
  bool on_line(std::string_view, const std::shared_ptr<net::ClientConnection>&) override { return work(), true; }
  void on_message(core::Message, std::string_view) override { work(); }
  void on_link_down(core::Member) override {}
};

}  // namespace

TEST_CASE("after a costly line, a member is heard at once, and another client later") {
  asio::io_context io;
  const core::Config config = tests::group_of(2);
  const net::MessageCodec codec(config, "demo");
  Served clients, members;
  members.ends.emplace_back();  // no message is costly
  net::IncomingConnections connections(io.get_executor(), {codec, members, &clients});
  tcp::acceptor acceptor(io, kAnyPort);
  const auto connect = [&](const std::string& says) {
    tcp::socket socket(io);
    socket.connect(acceptor.local_endpoint());
    connections.add(acceptor.accept());
    asio::write(socket, asio::buffer(says));
    return socket;
  };
  std::string claim;
  net::append_frame(claim, net::Form::json, codec.encode({1, core::Claim{3}, {}}, net::Form::json));
  tcp::socket member = connect(claim);
  tests::until(io, [&] { return members.ends.size() == 2; });

  const tcp::socket costly = connect("{}\n");
  tests::until(io, [&] { return clients.ends.size() == 1; });
  const tcp::socket next = connect("{}\n");
  asio::write(member, asio::buffer(claim));
  tests::until(io, [&] { return clients.ends.size() == 2 && members.ends.size() == 3; });
  CHECK(clients.ends[1] - clients.ends[0] >= 350ms);
  CHECK(members.ends[2] < clients.ends[1]);
}

TEST_CASE("the first message on a member's connection does not wait with the clients") {
  asio::io_context io;
  const core::Config config = tests::group_of(2);
  const net::MessageCodec codec(config, "demo");
  net::Credentials key(net::GroupKeys({std::string(32, 'k')}, "demo"), {});
  const std::vector<tcp::endpoint> addresses = tests::free_addresses(io, 2);
  Served clients, members;
  members.ends.emplace_back();  // no message is costly
  const net::Receivers receivers{codec, members, &clients, &key, [](const std::string&) {}};
  net::Mesh attacked(tcp::acceptor(io, addresses[0]), receivers, 0, addresses, net::Form::binary);
  tcp::socket stranger(io);
  stranger.connect(addresses[0]);
  asio::write(stranger, asio::buffer(std::string("{}\n{}\n")));
  tests::until(io, [&] { return clients.ends.size() == 1; });

  net::Mesh member(tcp::acceptor(io, addresses[1]), receivers, 1, addresses, net::Form::binary);
  tests::until(io, [&] { return member.is_connected(0); });
  member.send(0, codec.encode({1, core::Claim{3}, {}}, net::Form::binary));
  member.flush();
  tests::until(io, [&] { return clients.ends.size() == 2 && members.ends.size() == 2; });
  CHECK(members.ends[1] < clients.ends[1]);
}

TEST_CASE("after a costly part of a feed, the next one comes later") {
  asio::io_context io;
  Served served;
  net::HttpSite site;
  site.feeds["/tail"] = [&](const net::FeedRequest&) {
    return net::HttpFeed([&] { return served.work(), "data: x\n\n"; });
  };
  const net::HttpServer server(io, kAnyPort, site);
  tcp::socket listener(io);
  listener.connect(server.at());
  asio::write(listener, asio::buffer(std::string("GET /tail HTTP/1.0\r\n\r\n")));
  tests::until(io, [&] { return served.ends.size() >= 2; });
  CHECK(served.ends[1] - served.ends[0] >= 350ms);
}

TEST_CASE("a pause of the process is no costly request") {
  const net::ClientTurn turn;
  std::this_thread::sleep_for(100ms);
  CHECK(turn.rest() == 0ns);
}
