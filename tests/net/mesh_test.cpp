// Real sockets on the loopback: messages arrive in order; broken connections are noticed and restored.
#include <sys/resource.h>
#include <unistd.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <catch2/catch.hpp>
#include <functional>
#include <future>

#include "net/mesh/mesh.hpp"
#include "net/mesh/sockets.hpp"
#include "net/secure/credentials.hpp"
#include "tests/net/messages.hpp"
#include "tests/support/addresses.hpp"
#include "tests/support/until.hpp"

namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using net::Form;

struct Kept final : net::MessageHandler {
  std::vector<core::Message> messages;
  std::vector<core::Member> down;
  void on_message(core::Message message, std::string_view) override { messages.push_back(std::move(message)); }
  void on_link_down(core::Member peer) override { down.push_back(peer); }
};

struct Group {
  asio::io_context io;
  core::Config config = tests::group_of(2);
  net::MessageCodec codec{config, "demo"};
  std::vector<tcp::endpoint> addresses = tests::free_addresses(io, 2);
  std::vector<Kept> kept{2};
  std::vector<std::string> complaints;
  std::vector<std::unique_ptr<net::Mesh>> meshes{2};
  net::Credentials* credentials = nullptr;

  explicit Group(Form form) {
    for (std::size_t i = 0; i < 2; ++i) start(static_cast<core::Member>(i), form);
  }
  ~Group() {
    for (auto& mesh : meshes) mesh.reset();
    io.restart();
    io.poll();
  }
  Group(const Group&) = delete;
  Group& operator=(const Group&) = delete;

  void start(core::Member member, Form form) {
    meshes[member] =
        std::make_unique<net::Mesh>(net::asio::ip::tcp::acceptor(io, addresses[member]),
                                    net::Receivers{codec, kept[member], nullptr, credentials,
                                                   [this](const std::string& why) { complaints.push_back(why); }},
                                    member, addresses, form);
  }
  void until(const std::function<bool()>& holds) { tests::until(io, holds); }
  void send(core::Member from, core::Member to, std::uint64_t number) {
    const core::Message message{from, core::Claim{number}, {}};
    meshes[from]->send(to, codec.encode(message, meshes[from]->form()));
  }
};

}  // namespace

TEST_CASE("messages arrive in order, in either form") {
  const Form form = GENERATE(Form::binary, Form::json);
  Group group(form);
  group.until([&] { return group.meshes[0]->is_connected(1) && group.meshes[1]->is_connected(0); });
  constexpr std::uint64_t kMany = 2'000;
  for (std::uint64_t i = 1; i <= kMany; ++i) {
    group.send(0, 1, i);
    if (i % 7 == 0) group.meshes[0]->flush();
  }
  group.send(1, 0, 1);
  group.meshes[0]->flush(), group.meshes[1]->flush();
  group.until([&] { return group.kept[1].messages.size() == kMany && group.kept[0].messages.size() == 1; });
  for (std::uint64_t i = 0; i < kMany; ++i)
    REQUIRE(group.kept[1].messages[i] == core::Message{0, core::Claim{i + 1}, {}});
  CHECK(group.complaints.empty());
}

TEST_CASE("a lost member is noticed, and connected again when it returns") {
  Group group(Form::binary);
  group.until([&] { return group.meshes[0]->is_connected(1) && group.meshes[1]->is_connected(0); });
  group.send(1, 0, 1);
  group.meshes[1]->flush();
  group.until([&] { return !group.kept[0].messages.empty(); });
  group.kept[0].down.clear();
  group.meshes[1].reset();
  group.until([&] { return group.kept[0].down.size() >= 2; });  // both ways
  CHECK(group.kept[0].down[0] == 1);
  CHECK_FALSE(group.meshes[0]->is_connected(1));
  group.start(1, Form::json);
  group.until([&] { return group.meshes[0]->is_connected(1); });
  group.send(0, 1, 5);
  group.meshes[0]->flush();
  group.until([&] { return !group.kept[1].messages.empty(); });
  CHECK(group.kept[1].messages.back() == core::Message{0, core::Claim{5}, {}});
}

TEST_CASE("connections with another protocol are closed with a reason") {
  Group group(Form::binary);
  tcp::socket stranger(group.io);
  stranger.connect(group.addresses[0]);
  SECTION("another protocol") {
    asio::write(stranger, asio::buffer(std::string("GET / HTTP/1.1\r\n\r\n")));
    group.until([&] { return !group.complaints.empty(); });
    CHECK(group.complaints[0].find("it begins neither with { nor with the first byte") != std::string::npos);
  }
  SECTION("another group") {
    const Form form = GENERATE(Form::binary, Form::json);
    const net::MessageCodec other(group.config, "other");
    std::string bytes = net::preamble(form, "other");
    net::append_frame(bytes, form, other.encode({1, core::Claim{3}, {}}, form));
    asio::write(stranger, asio::buffer(bytes));
    group.until([&] { return !group.complaints.empty(); });
    CHECK(group.complaints[0].find(form == Form::json ? "is of group other, not of demo"
                                                      : "it belongs to another group than demo") != std::string::npos);
  }
  CHECK(group.kept[0].messages.empty());
  char byte = 0;
  boost::system::error_code error;
  asio::read(stranger, asio::buffer(&byte, 1), error);
  CHECK(error == asio::error::eof);
}

TEST_CASE("without a free descriptor, a member waits before it accepts the next connection") {
  Group group(Form::binary);
  group.until([&] { return group.meshes[0]->is_connected(1) && group.meshes[1]->is_connected(0); });
  tcp::socket stranger(group.io, tcp::v4());
  std::vector<int> taken;
  rlimit before{};
  REQUIRE(getrlimit(RLIMIT_NOFILE, &before) == 0);
  const rlimit few{std::min<rlim_t>(before.rlim_cur, 200), before.rlim_max};
  REQUIRE(setrlimit(RLIMIT_NOFILE, &few) == 0);
  for (int file = 0; (file = dup(0)) >= 0;) taken.push_back(file);
  stranger.connect(group.addresses[0]);
  int handlers = 0;
  while (handlers < 10'000 && group.io.poll_one() > 0) ++handlers;
  for (const int file : taken) close(file);
  REQUIRE(setrlimit(RLIMIT_NOFILE, &before) == 0);
  CHECK(handlers < 10'000);
  asio::write(stranger, asio::buffer(std::string("GET / HTTP/1.1\r\n\r\n")));
  group.until([&] { return !group.complaints.empty(); });  // it was accepted in the end
}

TEST_CASE("of too many clients, the one that was silent for longest makes room; members stay") {
  rlimit before{};
  REQUIRE(getrlimit(RLIMIT_NOFILE, &before) == 0);
  const rlimit few{std::min<rlim_t>(before.rlim_cur, 200), before.rlim_max};
  REQUIRE(setrlimit(RLIMIT_NOFILE, &few) == 0);
  Group group(Form::binary);
  group.until([&] { return group.meshes[0]->is_connected(1) && group.meshes[1]->is_connected(0); });
  group.send(1, 0, 1);
  group.meshes[1]->flush();
  group.until([&] { return group.kept[0].messages.size() == 1; });
  std::vector<tcp::socket> crowd;
  for (std::size_t i = 0; i <= net::most_connections(); ++i) crowd.emplace_back(group.io).connect(group.addresses[0]);
  group.until([&] { return !group.complaints.empty(); });
  CHECK(group.complaints[0].find("it was silent for longest") != std::string::npos);
  CHECK(group.meshes[1]->is_connected(0));
  REQUIRE(setrlimit(RLIMIT_NOFILE, &before) == 0);
}

// Asio gives the new socket the state of the closed one, with the event that is still queued for that.
TEST_CASE("a silent client in the place of one that was just closed does not block the event loop") {
  const Group group(Form::binary);
  asio::io_context io;
  Kept kept;
  net::Credentials key(net::GroupKeys({std::string(32, 'k')}, "demo"), {});
  net::IncomingConnections incoming(io.get_executor(), {group.codec, kept, nullptr, &key});
  tcp::acceptor acceptor(io, {asio::ip::address_v4::loopback(), 0});
  std::array clients{tcp::socket(io), tcp::socket(io), tcp::socket(io)};
  for (tcp::socket& client : clients) client.connect(acceptor.local_endpoint());
  std::array readable{acceptor.accept(), acceptor.accept()};
  bool replaced = false;
  for (const std::size_t i : {0U, 1U}) {
    asio::write(clients[i], asio::buffer("x"));
    readable[i].wait(tcp::socket::wait_read);
    readable[i].async_wait(tcp::socket::wait_read, [&, i](boost::system::error_code) {
      if (std::exchange(replaced, true)) return;
      readable[1 - i].close();
      incoming.add(acceptor.accept());
    });
  }
  auto loop = std::async(std::launch::async, [&] { io.poll(); });
  CHECK(loop.wait_for(std::chrono::seconds(20)) == std::future_status::ready);
  clients[2].shutdown(tcp::socket::shutdown_both);
  loop.wait();
  CHECK(replaced);
}

TEST_CASE("a leader whose datagrams are lost still tells that it has stepped down, once") {
  Group group(Form::binary);  // the second member reads no datagrams
  group.meshes[0].reset();
  net::Sockets leader(group.io, group.codec, 0, group.addresses, Form::binary, [](const std::string&) {});
  leader.open(group.kept[0]);
  group.until([&] { return leader.is_connected(1); });
  const auto send = [&](const core::Message& message) {
    leader.send(1, message, group.codec.encode(message, Form::binary));
  };
  core::Heartbeat heartbeat;
  heartbeat.hears = core::MemberSet{2};
  for (const core::Epoch closed : {0U, 1U, 1U}) heartbeat.closed_epoch = closed, send({0, heartbeat, {}});
  send({0, core::Election{}, {}});
  leader.flush();
  const std::vector<core::Message>& received = group.kept[1].messages;
  group.until([&] { return !received.empty() && received.back().type() == core::MessageType::election; });
  REQUIRE(received.size() == 2);
  CHECK(std::get<core::Heartbeat>(received[0].body).closed_epoch == 1);
}

TEST_CASE("a connection speaks for one member only") {
  Group group(Form::binary);
  group.until([&] { return group.meshes[0]->is_connected(1); });
  group.send(0, 1, 1);
  group.meshes[0]->send(1, group.codec.encode({1, core::Claim{2}, {}}, Form::binary));
  group.meshes[0]->flush();
  group.until([&] { return !group.complaints.empty(); });
  CHECK(group.complaints[0].find("two members") != std::string::npos);
  CHECK(group.kept[1].messages.size() == 1);
}

TEST_CASE("a port in use is an error") {
  Group group(Form::binary);
  Kept kept;
  net::Sockets sockets(group.io, group.codec, 0, group.addresses, Form::binary, [](const auto&) {});
  CHECK_THROWS_AS(sockets.open(kept), boost::system::system_error);
}
