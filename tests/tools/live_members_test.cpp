// Real processes that come, go and are mistaken for each other.
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>
#include <catch2/catch.hpp>
#include <filesystem>
#include <set>

#include "net/discovery/announcement.hpp"
#include "tests/support/live_group.hpp"
#include "tests/support/until.hpp"
#include "tests/tools/line_server.hpp"
#include "tests/tools/text.hpp"

using tests::has;
using Group = tests::LiveGroup;

namespace {

// The node's answer to this line.
std::string answer(const Group& group, std::size_t node, const std::string& line) {
  boost::asio::io_context io;
  boost::asio::ip::tcp::socket client(io);
  client.connect({boost::asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(std::stoi(group.ports[node]))});
  boost::asio::write(client, boost::asio::buffer(line + "\n"));
  std::string text;
  boost::asio::read_until(client, boost::asio::dynamic_buffer(text), '\n');
  return text;
}

// What a node says of itself; null: it is no member.
core::Json member(const Group& group, std::size_t node) {
  const core::Json said = group.status(node);
  for (const core::Json& one : said.is_null() ? said : said["nodes"])
    if (one["node"]["tcp_port"] == std::stoi(group.ports[node]) && one["state"] == "member") return one;
  return {};
}

}  // namespace

TEST_CASE("a new node with the id of a running member ends, and the member does not", "[live]") {
  Group group("live_members_id", 4);
  group.found(3);
  group.until([&] { return group.leader(0, 3) == "n3"; });
  const std::string flags = "node --config node.yaml --data wrong --id 3 --tcp-port " + group.ports[3];
  CHECK(group.folder.call(flags + " --seed " + group.at(0), "timeout -s INT 20") == 2);
  CHECK(has(group.folder.read("err"), "n3 runs already, at " + group.at(2)));
  CHECK(has(group.folder.read("err"), "and start with another --id"));
  group.until([&] { return group.leader(0, 3) == "n3"; });
  CHECK_FALSE(group.nodes[2]->has_ended());
}

TEST_CASE("a member does not end because its old folder was started again", "[live]") {
  Group group("live_members_old", 1);
  group.extra = {"--insecure"};  // the test speaks as a node
  group.found(1);
  group.until([&] { return group.leader(0, 1) == "n1"; });
  CHECK(group.nodes[0]->end(SIGTERM) == 0);
  group.start(0, {});  // in its second incarnation
  group.until([&] { return group.leader(0, 1) == "n1"; });
  boost::asio::io_context io;
  tests::LineServer old(io, "");
  const net::Peer peer{{{0, 1}, "n1", 0}, {"127.0.0.1", old.port(), old.port(), 10'000'000'000'000}};
  old.line = core::Json{{"type", "STATUS"},  {"group", "bellwether"}, {"node", net::to_json(peer)},
                        {"state", "member"}, {"role", "follower"},    {"incarnation", 1}}
                 .dump();
  answer(group, 0, net::encode({.group = "bellwether", .node = peer}));
  tests::until(io, [&] { return old.caller_left(); });
  group.until([&] { return group.leader(0, 1) == "n1"; });
}

TEST_CASE("a member that comes back without seeds learns who has joined meanwhile", "[live]") {
  Group group("live_members_seeds", 4, "snapshot_every: 5");
  group.found(3);
  group.until([&] { return group.leader(0, 3) == "n3"; });
  CHECK(group.nodes[2]->end(SIGTERM) == 0);
  group.start(3, {"--seed", group.at(0)});
  group.until([&] { return member(group, 0)["voters"].size() == 4; });
  group.folder.write("lines", "1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n");  // snapshots replace the admission
  CHECK(group.folder.call("submit --to " + group.at(0) + " <lines") == 0);
  CHECK(group.nodes[0]->end(SIGKILL) == -SIGKILL);
  group.start(2, {});
  group.until([&] { return group.leader(2, 3) == "n3" && member(group, 2)["commit"] >= 12; });
  group.until([&] { return member(group, 2)["peers"].size() == 4; });
}

TEST_CASE("a lost folder begins anew with a number that is greater than all that the group knows", "[live]") {
  Group group("live_members_clock", 3);
  group.extra = {"--insecure"};  // the test speaks as a node
  group.found(3);
  group.until([&] { return group.leader(0, 3) == "n3"; });
  group.nodes[1]->end(SIGKILL);
  std::filesystem::remove_all(group.folder.path / "n2");
  constexpr std::uint64_t later = 10'000'000'000'000;  // than the clock says
  net::Announcement last{.group = "bellwether", .node = {{{0, 2}, "n2", 0}, {"127.0.0.1", 0, 0, later}}};
  last.node.address.tcp_port = last.node.address.udp_port = static_cast<std::uint16_t>(std::stoi(group.ports[1]));
  last.config = net::bootstrap_config_in(net::Json::parse(group.folder.read("n1/group.json"))["charter"]);
  last.founded = true;
  for (const std::size_t node : {0U, 2U})  // either may be the first to tell the new process about its last one
    CHECK(has(answer(group, node, net::encode(last)), "SIGHTINGS"));
  group.start(1, {"--seed", group.at(0)});
  group.until([&] { return group.leader(1, 3) == "n3"; });
  CHECK(member(group, 1)["incarnation"] > later);
}

TEST_CASE("founders that cannot use their disks at first are no members that have lost their memory", "[live]") {
  Group group("live_members_first", 3);
  for (const char* store : {"n1/store.db", "n2/store.db"})  // folders, which no database can replace
    std::filesystem::create_directories(group.folder.path / store);
  const std::string all = group.at(0) + "," + group.at(1) + "," + group.at(2);  // or one might not learn of the others
  for (const std::size_t node : {0U, 1U, 2U}) group.start(node, {"--expect", "3", "--seed", all});
  // The first one may end before the others know that it has signed. Then they wait until it is back.
  std::set<std::size_t> broken{0, 1};
  group.until([&] {
    for (const std::size_t node : {0U, 1U}) {
      if (!broken.contains(node) || !group.nodes[node]->has_ended()) continue;
      CHECK(group.nodes[node]->end(0) == 2);
      std::filesystem::remove(group.folder.path / ("n" + std::to_string(node + 1)) / "store.db");
      group.start(node, {"--seed", all});
      broken.erase(node);
    }
    return broken.empty();
  });
  group.until([&] { return group.leader(0, 3) == "n3"; });
  CHECK(member(group, 0)["incarnation"] == 1);
}

TEST_CASE("a name or id is that of one member", "[live]") {
  Group group("live_members_names", 3);
  group.start(0, {"--expect", "2", "--name", "2"});
  group.start(1, {"--expect", "2", "--seed", group.at(0)});
  group.until([&] { return !group.leader(0, 2).empty(); });
  group.start(2, {"--name", "n2", "--seed", group.at(0)});
  group.until(
      [&] { return has(group.folder.read("n3.err"), "the group has a member called n2 already, whose id is 2"); });
  CHECK(member(group, 2).is_null());

  CHECK(group.folder.call("remove 2 --to " + group.at(0)) == 1);
  CHECK(has(group.folder.read("err"), "several members are called 2; give the id of one instead: 1 or 2"));
  CHECK(group.folder.call("remove 1 --to " + group.at(1)) == 0);
  CHECK(group.nodes[0]->end(0) == 1);
  CHECK(group.folder.call("remove n2 --to " + group.at(1)) == 1);
  CHECK(has(group.folder.read("err"), "n2 is the last voter"));
  group.until([&] { return group.leader(1, 1) == "n2"; });
}
