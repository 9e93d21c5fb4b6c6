// Who has no key of a live group can neither speak for its members nor change who they are.
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ip/udp.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>
#include <catch2/catch.hpp>
#include <filesystem>

#include "core/json/json.hpp"
#include "tests/support/live_group.hpp"
#include "tests/tools/text.hpp"

using tests::has;
using Group = tests::LiveGroup;

namespace {

namespace asio = boost::asio;
using json = core::Json;

constexpr int kForgedEpoch = 1000;

asio::ip::tcp::endpoint address_of(const Group& group, std::size_t i) {
  return {asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(std::stoi(group.ports[i]))};
}

// The answer, or "" if the node closes the connection.
std::string answer_to(const Group& group, std::size_t i, const std::string& line) {
  asio::io_context io;
  asio::ip::tcp::socket stranger(io);
  stranger.connect(address_of(group, i));
  boost::system::error_code error;
  asio::write(stranger, asio::buffer(line + "\n"), error);
  std::string answer;
  asio::read_until(stranger, asio::dynamic_buffer(answer), '\n', error);
  return error ? "" : answer;
}

// n3 claims an epoch that is far ahead, by TCP and as a datagram.
void forge_claim(const Group& group, std::size_t to) {
  const auto start = json::parse(answer_to(group, 2, R"({"type":"STATUS"})"))["node"]["boot"].get<std::uint64_t>();
  const json claim{{"type", "CLAIM"},       {"sender_id", "n3"},     {"timestamp", 1},
                   {"number", start << 40}, {"group", "bellwether"}, {"epoch", kForgedEpoch}};
  asio::io_context io;
  const auto at = address_of(group, to);
  asio::ip::udp::socket(io, asio::ip::udp::v4()).send_to(asio::buffer(claim.dump() + "\n"), {at.address(), at.port()});
  asio::ip::tcp::socket stranger(io);
  stranger.connect(at);
  asio::write(stranger, asio::buffer(claim.dump() + "\n"));
  boost::system::error_code closed;
  stranger.shutdown(asio::socket_base::shutdown_send, closed);
  stranger.wait(asio::socket_base::wait_read, closed);  // a socket that is closed before has no user
}

int epoch_at(const Group& group, std::size_t i) {
  const json said = group.status(i);
  return said.is_null() ? 0 : said["nodes"][i]["epoch"].get<int>();
}

}  // namespace

TEST_CASE("a stranger cannot speak for a member, nor admit or remove one", "[live]") {
  Group group("strangers", 3);
  group.found(3);
  group.until([&] { return group.leader(0, 3) == "n3"; });
  forge_claim(group, 0);
  group.until([&] { return has(group.folder.read("n1.err"), "does not have the group's key"); });
  for (const char* type : {"ADMIT", "REMOVE", "SIGHTING", "CHECK"})
    CHECK(has(answer_to(group, 0, json{{"type", type}, {"node", "n2"}}.dump()), "who has the group's key"));
  CHECK(answer_to(group, 0, R"({"type":"STATUS","request":)" + std::string(100'000, '[')).empty());
  // An acknowledgement needs a leader of the epoch that n1 has promised.
  CHECK(group.folder.call("submit --to " + group.at(0), "echo x |") == 0);
  int epoch = 0;
  group.until([&] {
    epoch = epoch_at(group, 0);
    return epoch > 0;
  });
  CHECK(epoch < kForgedEpoch);
  group.until([&] { return group.leader(0, 3) == "n3"; });
}

TEST_CASE("with --insecure, the same stranger is believed", "[live]") {
  Group group("insecure", 3);
  group.extra = {"--insecure"};
  group.found(3);
  group.until([&] { return group.leader(0, 3) == "n3"; });
  // n1 may know its leader by hearsay, before it takes messages from n3.
  group.until([&] { return forge_claim(group, 0), epoch_at(group, 0) >= kForgedEpoch; });
}

TEST_CASE("the key of a group is changed while it runs", "[live]") {
  Group group("new_key", 3);
  REQUIRE(group.folder.call("keygen -o old.key") == 0);
  REQUIRE(group.folder.call("keygen -o new.key") == 0);
  const std::string first = group.folder.read("old.key"), second = group.folder.read("new.key");
  for (const char* name : {"n1.key", "n2.key", "n3.key"}) {
    group.folder.write(name, first);
    std::filesystem::permissions(group.folder.path / name, std::filesystem::perms(0600));
  }
  for (std::size_t i = 0; i < 3; ++i)
    group.start(i, {"--expect", "3", "--seed", group.at(0), "--key", group.path("n" + std::to_string(i + 1) + ".key")});
  group.until([&] { return group.leader(0, 3) == "n3"; });
  std::size_t changes = 0;
  for (const std::string& keys : {first + second, second + first, second}) {
    ++changes;
    for (const char* file : {"n1.key", "n2.key", "n3.key"}) group.folder.write(file, keys);
    for (const char* log : {"n1.err", "n2.err", "n3.err"})
      group.until([&] { return tests::count(group.folder.read(log), "as they are now") == changes; });
  }
  CHECK(group.nodes[0]->end(SIGTERM) == 0);
  group.start(0, {"--key", group.path("new.key")});
  group.until([&] { return group.leader(0, 3) == "n3"; });
  CHECK(group.nodes[1]->end(SIGTERM) == 0);
  group.start(1, {"--key", group.path("old.key")});
  group.until([&] { return has(group.folder.read("n2.err"), "does not have this group's key"); });
}

TEST_CASE("a node that others could reach is not started without a key", "[live]") {
  const tests::Folder folder("no_key");
  CHECK(folder.call("node --host 10.0.0.1 --data n1") == 2);
  CHECK(has(folder.read("err"), "bellwether keygen -o group.key"));
  CHECK(folder.call("node --http 10.0.0.1:0 --data n1") == 2);
  CHECK(has(folder.read("err"), "needs a key"));
  CHECK_FALSE(std::filesystem::exists(folder.path / "n1"));
  CHECK(folder.call("node --key none --data n1") == 2);
  CHECK(has(folder.read("err"), "bellwether keygen"));
  CHECK(folder.call("keygen -o err") == 2);  // it exists
  CHECK(has(folder.read("err"), "exists already"));
}
