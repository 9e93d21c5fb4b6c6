// Real processes on the loopback, as users start them in several shells.
#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ip/udp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <catch2/catch.hpp>

#include "core/json/json.hpp"
#include "tests/support/live_group.hpp"
#include "tests/tools/skip.hpp"
#include "tests/tools/text.hpp"

using tests::has, tests::Pipe;
using Group = tests::LiveGroup;

namespace {

using boost::asio::ip::tcp;
using json = core::Json;

// After this, `submit` gives up a node. It is longer than a stall of the machine.
constexpr const char* kSilence = "3s";

// What starts meanwhile waits long for its disk.
struct SlowDisk {
  explicit SlowDisk(const tests::Folder& folder) {
    folder.write("slow.cpp",
                 "#include <unistd.h>\n"
                 "extern \"C\" int fsync(int) { return usleep(150000); }\n"
                 "extern \"C\" int fdatasync(int) { return usleep(150000); }\n");
    const std::string library = folder.path / "slow.so";
    REQUIRE(std::system(("g++ -shared -fPIC " + (folder.path / "slow.cpp").string() + " -o " + library).c_str()) == 0);
    setenv("LD_PRELOAD", library.c_str(), 1);
    setenv("ASAN_OPTIONS", "verify_asan_link_order=0", 0);
  }
  ~SlowDisk() { unsetenv("LD_PRELOAD"); }
  SlowDisk(const SlowDisk&) = delete;
  SlowDisk& operator=(const SlowDisk&) = delete;
};

std::string free_datagram_port() {
  boost::asio::io_context io;
  const boost::asio::ip::udp::socket port(io, {boost::asio::ip::udp::v4(), 0});
  return std::to_string(port.local_endpoint().port());
}

}  // namespace

TEST_CASE("three shells are a group, and it goes on without its leader", "[live]") {
  Group group("live_group", 3);
  group.found(3);
  group.until([&] { return group.leader(0, 3) == "n3"; });

  Pipe pipe;
  tests::Child submit({"submit", "--to", group.at(2), "--chain"}, group.path("acks"), group.path("refused"),
                      pipe.ends[0]);
  for (int i = 0; i < 50; ++i) pipe.write("first " + std::to_string(i) + "\n");
  group.until([&] { return group.lines("acks") == 50; });
  CHECK(group.nodes[2]->end(SIGKILL) == -SIGKILL);
  for (int i = 0; i < 50; ++i) pipe.write("second " + std::to_string(i) + "\n");
  pipe.finish();
  CHECK(submit.end(0) == 0);  // nothing was under way when the node died
  CHECK(group.lines("acks") == 100);
  CHECK(has(group.folder.read("acks"), ":50  "));
  CHECK(has(group.folder.read("refused"), "has closed the connection"));
  // n1 may lead for a moment: the group is so young that n2 may not know yet whether it has the whole log.
  group.until([&] { return group.leader(0, 2) == "n2"; });

  // It comes back, needs nobody's help to find the others, and leads.
  group.start(2, {});
  group.until([&] { return group.leader(0, 3) == "n3"; });
  json back;
  group.until([&] {
    back = group.status(2);
    return back["nodes"][2]["commit"] >= 100;
  });
  CHECK(back["nodes"][2]["incarnation"] == 2);
  CHECK(group.nodes[2]->end(SIGTERM) == 0);
  group.until([&] { return group.leader(1, 2) == "n2"; });
}

TEST_CASE("submit goes on without a node that answers nothing, and submits the unanswered lines again", "[live]") {
  Group group("live_group_silent", 3);
  group.found(3);
  group.until([&] { return group.leader(0, 3) == "n3"; });
  Pipe pipe;
  tests::Child submit({"submit", "--to", group.at(2), "--timeout", "12s"}, group.path("acks"), group.path("refused"),
                      pipe.ends[0]);
  pipe.write("one\n");
  group.until([&] { return group.lines("acks") == 1; });
  group.nodes[2]->stop();
  pipe.write("two\nthree\n");
  group.until([&] { return group.lines("acks") == 3; });
  pipe.write("four\n");
  pipe.finish();
  CHECK(submit.end(0) == 0);
  CHECK(group.lines("acks") == 4);
  CHECK(has(group.folder.read("refused"), group.at(2) + " does not answer; unanswered lines, "));
  CHECK(has(group.folder.read("refused"), "submitted again: 2\n"));
}

TEST_CASE("submit ends when the only node answers nothing", "[live]") {
  Group group("live_group_mute", 1);
  group.found(1);
  group.until([&] { return group.leader(0, 1) == "n1"; });
  Pipe pipe;
  tests::Child submit({"submit", "--to", group.at(0), "--timeout", kSilence, "--json"}, group.path("said"),
                      group.path("refused"), pipe.ends[0]);
  pipe.write("one\n");
  group.until([&] { return group.lines("said") == 1; });
  group.nodes[0]->stop();
  pipe.write("two\n");  // more might come
  CHECK(submit.end(0) == 1);
  CHECK(has(group.folder.read("said"), R"({"line":2,"uncertain":true})"));
  CHECK(has(group.folder.read("refused"), "not submitted: all from line 3 on"));
}

TEST_CASE("what a group has is there after all were killed, and newcomers get it", "[live]") {
  Group group("live_group_memory", 3);
  group.found(2);
  group.until([&] { return group.leader(0, 2) == "n2"; });
  group.folder.write("lines", "one\ntwo\nthree");
  CHECK(group.folder.call("submit --json --to " + group.at(0) + " <lines") == 0);
  CHECK(has(group.folder.read("out"), R"({"line":3,"event":"n1:3","seq":)"));
  for (std::size_t i = 0; i < 2; ++i) group.nodes[i]->end(SIGKILL);
  for (std::size_t i = 0; i < 2; ++i) group.start(i, {});
  group.until([&] { return group.leader(0, 2) == "n2"; });

  group.start(2, {"--discovery", "seeds", "--seed", group.at(1), "--print"});
  group.until([&] { return group.leader(2, 3) == "n2" && group.status(0)["nodes"][0]["voters"].size() == 3; });
  group.until(
      [&] { return has(group.folder.read("n3.out"), R"("type":"message","depends_on":[],"payload":"three"})"); });
  CHECK(group.status(2)["nodes"][2]["member"] == "place-2");
  CHECK(group.nodes[1]->end(SIGKILL) == -SIGKILL);  // two of three still make a quorum
  group.until([&] { return group.leader(2, 2) == "n1"; });
}

TEST_CASE("a node that is told to stop still answers what it has accepted", "[live]") {
  Group group("live_group_answers", 1);
  const tests::Folder library("live_group_library");  // a directory in memory may not allow executable files
  {
    const SlowDisk disk(library);
    group.found(1);
  }
  group.until([&] { return group.leader(0, 1) == "n1"; });
  boost::asio::io_context io;
  tcp::socket client(io);
  client.connect({boost::asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(std::stoi(group.ports[0]))});
  const std::string event = R"({"type":"SUBMIT_EVENT","event":{"payload":"x"}})";
  boost::asio::write(client, boost::asio::buffer(event + "\n" + event + "\n"));
  CHECK(group.nodes[0]->end(SIGTERM) == 0);
  std::string answers;
  boost::system::error_code end;
  boost::asio::read(client, boost::asio::dynamic_buffer(answers), end);
  CHECK(std::count(answers.begin(), answers.end(), '\n') == 2);
}

TEST_CASE("a datagram whose sender has no port does no harm", "[live]") {
  const int raw = socket(AF_INET, SOCK_RAW | SOCK_CLOEXEC, IPPROTO_UDP);
  if (raw < 0) {
    tests::skip("only root can send such a datagram");
    return;
  }
  Group group("live_group_port_0", 1);
  const std::string air = free_datagram_port(), port = free_datagram_port();
  group.first_id = std::stoul(port) - 6000;  // as original lights count
  group.start(0, {"--expect", "1", "--discovery", "multicast", "--multicast-port", air, "--udp-port", port,
                  "--original-lights"});
  group.until([&] { return group.leader(0, 1) == "n" + std::to_string(group.first_id); });
  const std::string text = R"({"type":"ELECTION","sender_id":0,"payload":{}})";
  const auto size = static_cast<std::uint16_t>(8 + text.size());
  const std::uint16_t header[] = {0, htons(static_cast<std::uint16_t>(std::stoi(air))), htons(size), 0};
  const std::string datagram = std::string(reinterpret_cast<const char*>(header), sizeof header) + text;
  sockaddr_in to{};
  to.sin_family = AF_INET, to.sin_addr.s_addr = inet_addr("239.255.255.250");
  const in_addr here{htonl(INADDR_LOOPBACK)};
  CHECK(setsockopt(raw, IPPROTO_IP, IP_MULTICAST_IF, &here, sizeof here) == 0);
  CHECK(sendto(raw, datagram.data(), datagram.size(), 0, reinterpret_cast<const sockaddr*>(&to), sizeof to) ==
        static_cast<ssize_t>(datagram.size()));
  close(raw);
  CHECK(group.folder.call("submit --to " + group.at(0) + " <node.yaml") == 0);
  CHECK(group.nodes[0]->end(SIGTERM) == 0);
}

TEST_CASE("a node does not forget what it has on its disk because of a flag, and joins nobody if it cannot start",
          "[live]") {
  Group group("live_group_volatile", 1);
  group.start(0, {"--expect", "1"});
  group.until([&] { return group.leader(0, 1) == "n1"; });
  CHECK(group.nodes[0]->end(SIGTERM) == 0);
  group.start(0, {"--expect", "1", "--storage", "volatile"});
  CHECK(group.nodes[0]->end(0) == 2);
  boost::asio::io_context io;
  const boost::asio::ip::udp::socket taken(io, {boost::asio::ip::make_address("127.0.0.1"), 0});
  group.start(0, {"--expect", "1", "--udp-port", std::to_string(taken.local_endpoint().port())});
  CHECK(group.nodes[0]->end(0) == 2);
  CHECK(tests::has(group.folder.read("n1.err"), "choose another --udp-port"));
}

TEST_CASE("two groups on one network do not mix", "[live]") {
  Group group("live_group_two", 4);
  const std::string air = free_datagram_port();
  const std::string way = GENERATE("multicast", "beacon");
  for (std::size_t i = 0; i < 4; ++i)
    group.start(
        i, {"--expect", "2", "--group", i % 2 == 0 ? "even" : "odd", "--discovery", way, "--" + way + "-port", air});
  group.until([&] { return group.leader(0, 2) == "n3" && group.leader(1, 2) == "n4"; });
  CHECK(group.status(0)["nodes"][0]["voters"] == json{"n1", "n3"});
  const std::string listen = "status --json --interval 200ms --group odd --discovery " + way + " --" + way + "-port ";
  group.until([&] { return group.folder.call(listen + air) == 0; });
  const json heard = json::parse(group.folder.read("out"));
  CHECK(heard["nodes"].size() == 2);
  CHECK(heard["nodes"][0]["group"] == "odd");
}

TEST_CASE("a node that cannot start says why and what to do", "[live]") {
  Group group("live_group_errors", 1);
  group.start(0, {"--expect", "1"});
  group.until([&] { return group.leader(0, 1) == "n1"; });
  CHECK(group.folder.call("node --data other --tcp-port " + group.ports[0]) == 2);
  CHECK(has(group.folder.read("err"), "port " + group.at(0) + " is taken by another process"));
  CHECK(group.folder.call("node --data n1 --tcp-port 1") == 2);
  CHECK(has(group.folder.read("err"), "another process is a node with this folder"));
  CHECK(group.nodes[0]->end(SIGTERM) == 0);
  CHECK(group.folder.call("node --data n1 --id 7") == 2);
  CHECK(has(group.folder.read("err"), "belongs to n1, whose id is 1; leave --id out"));
  group.folder.write("bad.yaml", "timing: {heartbeat: 1s}\nportt: 3\n");
  CHECK(group.folder.call("node --config bad.yaml") == 2);
  CHECK(has(group.folder.read("err"), "bad.yaml:1:"));
  CHECK(has(group.folder.read("err"), "bad.yaml:2:1"));
  CHECK(group.folder.call("submit --to " + group.at(0) + " --timeout 30") == 2);
  CHECK(has(group.folder.read("err"), "--timeout"));
  CHECK(group.folder.call("status " + group.at(0)) == 1);
  CHECK(has(group.folder.read("err"), "Connection refused"));
}

TEST_CASE("a damaged memory comes back from the others", "[live]") {
  Group group("live_group_damage", 3);
  group.found(3);
  group.until([&] { return group.leader(0, 3) == "n3"; });
  group.folder.write("lines", "one\ntwo\n");
  CHECK(group.folder.call("submit --to " + group.at(0) + " <lines") == 0);
  group.nodes[1]->end(SIGKILL);
  SECTION("the store is gone") {
    std::filesystem::remove(group.folder.path / "n2" / "store.db");
  }
  SECTION("the store is none") {
    std::filesystem::remove(group.folder.path / "n2" / "store.db-wal");  // all of it may be there still
    group.folder.write("n2/store.db", "no database at all, and long enough to be read as one");
  }
  SECTION("the whole folder is gone") {
    std::filesystem::remove_all(group.folder.path / "n2");
  }
  group.start(1, {"--discovery", "seeds", "--seed", group.at(0)});
  group.until([&] {
    const json said = group.status(1);
    return !said.is_null() && said["nodes"].size() == 3 && said["nodes"][1].value("role", "") == "follower" &&
           said["nodes"][1]["commit"] == said["nodes"][0]["commit"];
  });
  CHECK(group.status(1)["nodes"][1]["incarnation"].get<std::uint64_t>() > 1'000);
}

TEST_CASE("what a group of nodes has recorded runs again, and all that they did is equal", "[live]") {
  Group group("live_group_record", 3);
  group.extra = {"--record", group.path("recordings")};
  group.found(3);
  group.until([&] { return group.leader(0, 3) == "n3"; });
  group.folder.write("lines", "one\ntwo\nthree\n");
  CHECK(group.folder.call("submit --chain --to " + group.at(0) + " <lines") == 0);
  CHECK(group.nodes[2]->end(SIGKILL) == -SIGKILL);
  group.until([&] { return group.leader(0, 2) == "n2"; });
  CHECK(group.folder.call("submit --to " + group.at(1) + " <lines") == 0);
  group.start(2, {});
  group.until([&] { return group.leader(0, 3) == "n3"; });
  for (const auto& node : group.nodes) CHECK(node->end(SIGTERM) == 0);

  const int code = group.folder.call("replay --json recordings");
  INFO(group.folder.read("err") << group.folder.read("out"));
  CHECK(code == 0);
  const json said = json::parse(group.folder.read("out"));
  REQUIRE(said["lives"].size() == 4);  // n3 has two
  for (const json& life : said["lives"]) {
    CHECK(life["difference"].is_null());
    CHECK(life["outputs"].get<int>() > 10);
  }
  CHECK(said["lives"][3]["incarnation"] == 2);
  CHECK(said["group"]["deliveries"].get<int>() >= 3 * 6);
  CHECK(said["group"]["result"]["file"] == "recordings/replay.yaml");
  CHECK(group.folder.call("validate recordings/replay.yaml") == 0);
}
