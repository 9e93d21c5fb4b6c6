// TCP and UDP between simulated computers under link faults, without any process.
#include <cerrno>

#include "sim/kernel/tcp_ip/lan.hpp"
#include "sim/scenario/servers.hpp"
#include "tests/sim/decode_support.hpp"
#include "tests/sim/world_support.hpp"

using namespace sim::sockets;
using core::Duration;

namespace {

struct Lab {
  explicit Lab(const std::string& link = "latency: 1ms, loss: 0%", std::uint64_t seed = 1, bool shared = false)
      : network{decode_support::good("version: 1\nnodes: 3\nnetwork: {default: {" + link + "}}\n"), seed},
        lan{{{"n1", "n2", "n3"}, shared}, seed, timeline, network, log} {}

  Stack& at(core::Member member) { return lan.stack(member); }

  void pass(Duration span) {
    for (core::Member member = 0; member < 3; ++member) lan.flush(member);
    sim::Due due;
    for (const core::Instant end = timeline.now() + span; timeline.next(end, due);) lan.on_due(due);
  }

  Socket& bound(core::Member member, Protocol protocol, Endpoint to = {kAnyAddress, 80}) {
    Socket& socket = at(member).open(protocol);
    REQUIRE(at(member).bind(socket, to) == 0);
    if (protocol == Protocol::tcp) at(member).listen(socket, 5);
    return socket;
  }

  Socket& calling(Ip to = sim::address_of(1)) {
    Socket& socket = at(0).open(Protocol::tcp);
    REQUIRE(at(0).connect(socket, {to, 80}) == -EINPROGRESS);
    return socket;
  }

  // From n1 to n2.
  std::pair<Socket&, Socket&> connected() {
    Socket &listener = bound(1, Protocol::tcp), &client = calling();
    for (int i = 0; i < 100 && listener.acceptable.empty(); ++i) pass(Duration::s(1));
    REQUIRE(listener.readiness().in);
    Socket& server = *at(1).accept(listener);
    at(1).close(listener);
    log.notes.clear();
    return {client, server};
  }

  void cut() { network.close({{0, 1}, {1, 0}}); }

  int seconds_to_error(const Socket& socket) {
    int seconds = 0;
    for (; socket.error == 0 && seconds < 10'000; ++seconds) pass(Duration::s(1));
    return seconds;
  }

  [[nodiscard]] std::vector<std::int64_t> sent_at() const {
    std::vector<std::int64_t> times;
    for (const auto& note : log.of(core::Kind::send)) times.push_back(world_test::ms(note.record.at));
    return times;
  }

  sim::Timeline timeline;
  sim::Network network;
  world_test::RecordLog log;
  Lan lan;
};

// Writes and reads a random amount.
struct Talker {
  core::Member member;
  Socket& socket;
  std::string_view left;
  std::string got{};

  bool step(Lab& lab, core::Rng& random) {
    Stack& stack = lab.at(member);
    if (const long sent = left.empty() ? 0 : stack.write(socket, left.substr(0, random.below(50'000))); sent > 0)
      left.remove_prefix(static_cast<std::size_t>(sent));
    if (left.empty()) stack.shutdown(socket, false, true);
    const std::string_view part = socket.connection->input().substr(0, random.below(20'000));
    got += part;
    stack.consume(socket, part.size());
    return Stack::readable(socket) != 0;
  }
};

}  // namespace

TEST_CASE("both streams arrive whole through loss, duplicates, reordering and full buffers, and leave no socket") {
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    CAPTURE(seed);
    Lab lab{"latency: 1ms..40ms, loss: 15%, duplicate: 20%, reorder: 50%, bandwidth: 20Mbit", seed};
    core::Rng random{seed};
    std::string text(400'000, ' ');
    for (char& one : text) one = static_cast<char>(random.next());
    auto [client, server] = lab.connected();
    server.options.receive_buffer = client.options.send_buffer = Options::kLeastBuffer << seed % 8;
    Talker a{0, client, text}, b{1, server, text};
    for (int i = 0; i < 100'000; ++i) {
      const bool more = a.step(lab, random);
      if (!b.step(lab, random) && !more) break;
      lab.pass(Duration::ms(20));
    }
    CHECK((a.got == text && b.got == text));
    lab.at(0).close(client), lab.at(1).close(server);
    lab.pass(Duration::s(600));
    CHECK(lab.at(0).size() + lab.at(1).size() == 0);
  }
}

TEST_CASE("a connect is repeated and given up as in Linux") {
  Lab lab;
  lab.cut();
  const Socket& socket = lab.calling();
  CHECK(lab.seconds_to_error(socket) == 127);
  CHECK(socket.error == ETIMEDOUT);
  CHECK(lab.sent_at() == std::vector<std::int64_t>{0, 1000, 3000, 7000, 15'000, 31'000, 63'000});
}

TEST_CASE("a cut is silence") {
  Lab lab;
  auto [client, server] = lab.connected();
  lab.cut();
  SECTION("and a healed link carries data only from the next retransmission") {
    lab.at(0).write(client, "a");
    lab.pass(Duration::s(4));
    CHECK(lab.sent_at() == std::vector<std::int64_t>{1000, 1202, 1606, 2414, 4030});
    lab.network.lift_all();
    lab.at(0).write(client, "b");
    lab.pass(Duration::s(2));
    CHECK(server.connection->input().empty());
    lab.pass(Duration::s(1));
    CHECK(server.connection->input() == "ab");
  }
  SECTION("until the retransmissions end") {
    lab.at(0).write(client, "a");
    CHECK(lab.seconds_to_error(client) == 927);
    CHECK(server.error == 0);
  }
  SECTION("until the user timeout") {
    client.options.user_timeout = Duration::s(5);
    lab.at(0).write(client, "a");
    CHECK(lab.seconds_to_error(client) == 5);
  }
}

TEST_CASE("keepalive keeps a living connection and ends a dead one, unseen in the trace") {
  Lab lab;
  auto [client, server] = lab.connected();
  client.options.keepalive = true, client.options.keep_count = 3;
  client.options.keep_idle = Duration::s(10), client.options.keep_interval = Duration::s(2);
  lab.at(0).on_new_options(client);
  lab.pass(Duration::s(100));
  CHECK(lab.log.notes.empty());
  lab.lan.set_power(1, false);
  CHECK(lab.seconds_to_error(client) == 16);
}

TEST_CASE("a computer that has lost power resets old connections once it is back") {
  Lab lab;
  auto [client, server] = lab.connected();
  lab.lan.set_power(1, false);
  lab.at(0).write(client, "a");
  lab.pass(Duration::s(5));
  CHECK(Stack::readable(client) == -EAGAIN);
  lab.lan.set_power(1, true);
  lab.pass(Duration::s(2));
  CHECK(Stack::readable(client) == -ECONNRESET);
}

TEST_CASE("multicast reaches those who joined, broadcast all, and both obey cuts") {
  constexpr Ip kGroup = 0xEF010203;
  Lab lab;
  Socket &a = lab.bound(0, Protocol::udp), &b = lab.bound(1, Protocol::udp), &c = lab.bound(2, Protocol::udp);
  a.options.broadcast = true;
  b.options.groups = {kGroup};
  const auto counts_after = [&](Ip to) {
    lab.at(0).send_datagram(a, {to, 80}, "x");
    lab.pass(Duration::s(1));
    return std::to_string(a.datagrams.size()) + std::to_string(b.datagrams.size()) + std::to_string(c.datagrams.size());
  };
  CHECK(counts_after(kGroup) == "010");
  CHECK(counts_after(~Ip{0}) == "121");
  lab.cut();
  CHECK(counts_after(kGroup) == "121");
  CHECK(counts_after(~Ip{0}) == "222");
}

TEST_CASE("localhost leads to another node only if it is shared, and then over their link") {
  for (const bool shared : {false, true}) {
    Lab lab{"latency: 1ms, loss: 0%", 1, shared};
    const Socket& listener = lab.bound(1, Protocol::tcp, {kLoopback, 80});
    lab.calling(kLoopback);
    lab.pass(Duration::s(1));
    CHECK(listener.readiness().in == shared);
    CHECK(lab.lan.localhost_remark().empty() == shared);
    lab.cut();
    CHECK(lab.seconds_to_error(lab.calling(kLoopback)) == (shared ? 127 : 0));
  }
}

TEST_CASE("the trace has readable payloads and no acknowledgements") {
  Lab lab;
  Socket& client = lab.connected().first;
  lab.at(0).write(client, "GET \"ä\"\r\n\x1B\xFF\x01!");
  lab.pass(Duration::s(1));
  REQUIRE(lab.log.notes.size() == 2);
  CHECK(lab.log.notes[0].more.detail == "TCP");
  CHECK(lab.log.notes[0].more.fact.starts_with(R"({"text":"GET \"ä\"\r\n·!","sockets":"10.0.0.1:)"));
}
