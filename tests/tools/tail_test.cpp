// Consumers of a live group, and clients with a token or the key.
#include <catch2/catch.hpp>
#include <sstream>

#include "core/json/json.hpp"
#include "tests/support/live_group.hpp"
#include "tests/tools/text.hpp"

using json = core::Json;
using tests::has;

namespace {

struct Group : tests::LiveGroup {
  Group(const std::string& name, std::size_t size) : LiveGroup{name, size, "snapshot_every: 20"} {}
  void submit(std::size_t to, const std::string& range) const {
    REQUIRE(folder.call("submit --to " + at(to), "seq " + range + " |") == 0);
  }
  [[nodiscard]] int tail(const std::string& flags) const {
    return folder.call("tail --to " + at(0) + " " + flags, "timeout 20");
  }

  // The status code, or the first three lines of /tail at n1.
  [[nodiscard]] std::string feed(const std::string& query, const std::string& headers) const {
    const std::string log = folder.read("n1.err"), url = log.substr(log.find("http://") + 7);
    folder.write(
        "get.py",
        "import http.client\nc = http.client.HTTPConnection('" + url.substr(0, url.find('/')) +
            "', timeout=20)\n"
            "c.request('GET', '/tail" +
            query + "', headers={" + headers +
            "})\nr = c.getresponse()\n"
            "print(''.join(r.readline().decode() for _ in range(3)) if r.status == 200 else r.status, end='')\n");
    REQUIRE(std::system(("python3 " + path("get.py") + " >" + path("feed")).c_str()) == 0);
    return folder.read("feed");
  }
};

// Checks that the sequence numbers count from 1, and so do the payloads of messages. Returns how many of those there
// are.
int messages_in(const std::string& printed) {
  std::istringstream lines(printed);
  int seq = 0, messages = 0;
  for (std::string line; std::getline(lines, line);) {
    const json event = json::parse(line);
    REQUIRE(event["seq"] == ++seq);
    if (event["type"] == "message") REQUIRE(event["payload"] == std::to_string(++messages));
  }
  return messages;
}

}  // namespace

TEST_CASE("tail has no gaps: across snapshots, the death of its node, and events that a node has missed", "[live]") {
  Group group("tail", 3);
  group.found(3);
  group.until([&] { return group.leader(0, 3) == "n3"; });
  group.submit(0, "1 100");
  tests::Child tail({"tail", "--to", group.at(0), "--from", "1"}, group.path("events"), group.path("tail.err"));
  group.until([&] { return has(group.folder.read("events"), "\"100\""); });
  group.nodes[0]->end(SIGKILL);
  for (const char* range : {"101 150", "151 200", "201 250"}) group.submit(1, range);
  group.until([&] { return has(group.folder.read("events"), "\"250\""); });
  CHECK(tail.end(SIGINT) == 130);
  CHECK(messages_in(group.folder.read("events")) == 250);

  group.start(0, {"--history", "0"});  // it gets a snapshot, and copies no history
  group.submit(0, "251 251");
  REQUIRE(group.tail("--cursor seen --from 1 --count 30") == 0);
  const std::string first = group.folder.read("out");
  REQUIRE(group.tail("--cursor seen --from 1 --count " + std::to_string(group.lines("events") - 30)) == 0);
  CHECK(first + group.folder.read("out") == group.folder.read("events"));
  CHECK(has(group.folder.read("err"), "does not have event"));
}

TEST_CASE("tail says so if events are gone, also as server-sent events", "[live]") {
  Group group("tail_gone", 1);
  group.extra = {"--history", "0", "--http", "0"};
  group.found(1);
  for (const char* range : {"1 20", "21 40"}) group.submit(0, range);
  CHECK(group.tail("--from 1") == 1);
  CHECK(has(group.folder.read("err"), "no node has event 1 any more; go on with --from 21"));
  CHECK(group.tail("--count 1") == 0);
  const std::string oldest = R"({"seq":21,"id":"n1:20","type":"message","payload":"20"})";
  CHECK(group.folder.read("out") == oldest + "\n");
  CHECK_THAT(group.feed("?from=21", ""), Catch::StartsWith("id: 21@") && Catch::EndsWith("\ndata: " + oldest + "\n\n"));
  CHECK(group.feed("?from=21", "'Last-Event-ID': '30'").starts_with("id: 31@"));
  CHECK(group.feed("?from=1", "").starts_with("event: gone\n"));
  CHECK(group.feed("?_=5&from=22&x", "").starts_with("id: 22@"));
  CHECK(group.feed("?from=x", "") == "400");
  CHECK(group.tail("--cursor node.yaml") == 2);
}

TEST_CASE("a node with a token serves only clients that have it, or the key", "[live]") {
  Group group("token", 1);
  for (const std::string name : {"key", "other.key"}) REQUIRE(group.folder.call("keygen -o " + name) == 0);
  group.folder.write("token", "0123456789abcdef\n");
  group.folder.write("other", "0123456789abcdeF\n");
  for (const char* name : {"token", "other"})
    std::filesystem::permissions(group.path(name), std::filesystem::perms(0600));
  group.extra = {"--key", group.path("key"), "--token", group.path("token"), "--http", "0"};
  group.found(1);
  for (const std::string command : {"submit --to ", "status ", "tail --count 1 --to "}) {
    const auto call = [&](const std::string& flags) {
      return group.folder.call(command + group.at(0) + flags, "echo x |");
    };
    INFO(command);
    CHECK(call(" --token token") == 0);
    CHECK(call(" --key key") == 0);
    CHECK(call(" --token key") == 2);  // it would be sent unencrypted
    group.folder.write("bare", std::string(64, 'a'));
    std::filesystem::permissions(group.path("bare"), std::filesystem::perms(0600));
    CHECK(call(" --token bare") == 2);
    CHECK(call(" --key other.key") == 1);
    CHECK(has(group.folder.read("err"), " key"));
    for (const char* flags : {"", " --token other"}) {
      CHECK(call(flags) == 1);
      CHECK(has(group.folder.read("err"), "--token"));
    }
  }
  CHECK(group.folder.call("client --type car --token token --server " + group.at(0), "echo c |") == 0);
  CHECK(group.feed("", "") == "401");
  CHECK(group.feed("", "'Authorization': 'Bearer 0123456789abcdef'").starts_with("id: 1@"));
}
