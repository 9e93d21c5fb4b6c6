// The verdict on programs: no pass without a test, no failure for what Maelstrom allows, and what a run leaves behind.
#include <catch2/catch.hpp>

#include "sim/base/text/json.hpp"
#include "tests/support/folder.hpp"
#include "tests/tools/programs.hpp"
#include "tests/tools/text.hpp"

namespace {

using tests::has;

// A copy of the shipped programs, and one more.
struct Workplace : tests::Folder {
  explicit Workplace(const std::string& program = "") : Folder{"program_verdict"} {
    std::filesystem::copy(SOURCE_DIR "/scenarios/programs", path);
    write("mine.py", "import json, sys\nfrom node import Node\nnode = Node()\n" + program + "\nnode.run()\n");
  }
  [[nodiscard]] int test(const std::string& flags, const std::string& by = "") const {
    return call("maelstrom test --bin python3 --time-limit 4 " + flags + " -- mine.py", by);
  }
  [[nodiscard]] int run(const std::string& yaml, const std::string& flags) const {
    write("t.yaml", "version: 1\nduration: 30s\nnodes: 3\nnetwork: {default: {loss: 0%}}\n" + yaml);
    return call("run t.yaml " + flags);
  }
  [[nodiscard]] bool says(const std::string& text) const { return has(read("out"), text); }
};

constexpr const char* kEcho = R"(
@node.on("echo")
def echo(message):
    print("got", message["src"], file=sys.stderr)
    if node.name != "n0":
        return print(json.dumps({**message, "dest": "n0"}), flush=True)
    node.send(message["src"], {"type": "working"})
    return {"type": "echo_ok", "echo": message["body"]["echo"]}
)";

}  // namespace

TEST_CASE("a short test has a partition with each seed", "[programs]") {
  if (!tests::can_run("python3")) return;
  const Workplace place;
  CHECK(place.call("maelstrom test -w broadcast --bin broadcast_once.py --node-count 3 --time-limit 10 "
                   "--nemesis partition --seeds 1..4 --csv runs.csv --junit runs.xml") == 1);
  CHECK_FALSE(place.says("looks good"));
  CHECK(has(place.read("runs.csv"), ",4,fail,lost-broadcast,"));
  CHECK(has(place.read("runs.xml"), "maelstrom test --seed 1 --workload broadcast --bin broadcast_once.py"));
}

TEST_CASE("nodes are killed and paused, and a nemesis that cannot strike is named", "[programs]") {
  if (!tests::can_run("python3")) return;
  const Workplace place{kEcho};
  CHECK(place.test(
            "-w echo --node-count 1 --nemesis partition,kill --nemesis pause --nemesis-interval 0.3 --trace t") == 0);
  CHECK(place.says("not tested: the nemesis partition never struck"));
  for (const char* kind : {R"("kind":"restart")", R"("kind":"resume")"}) CHECK(has(place.read("t"), kind));
}

TEST_CASE("the load covers a late fault, or the verdict says that it did not", "[programs]") {
  if (!tests::can_run("python3")) return;
  const Workplace place;
  const std::string late = "workload: [{test: broadcast}]\nfaults: [{at: 16s, isolate: n1, for: 5s}]\n";
  CHECK(place.run(late, "--program ./broadcast_once.py") == 1);
  CHECK(place.run(late, "--program ./broadcast.py") == 0);
  CHECK_FALSE(place.says("not tested"));
  CHECK(place.run(late, "--program ./broadcast_once.py --set workload.0.stop=15s --seeds 1..2") == 0);
  CHECK(place.says("not tested: no request met a fault"));
}

TEST_CASE("a forwarded request keeps its client, and the store has logs and a history", "[programs]") {
  if (!tests::can_run("python3")) return;
  const Workplace place{kEcho};
  CHECK(place.test("-w echo --node-count 3 --availability total --store store --report r.html") == 0);
  CHECK(has(place.read("store/latest/node-logs/n0.log"), "got c2\n"));
  CHECK(has(place.read("store/echo/1/history.txt"), "n1\tok\techo"));
  CHECK(has(place.read("r.html"), "bellwether-report"));
  CHECK(place.call("history store/latest/history.json -w echo") == 0);
  CHECK(place.call("maelstrom serve") == 2);
  CHECK(has(place.read("err"), "bellwether view"));
}

TEST_CASE("a service answers a request without a msg_id", "[programs]") {
  if (!tests::can_run("python3")) return;
  const Workplace place{R"(
waiting = []
node.on("generate")(lambda message: waiting.append(message) or node.send("lin-tso", {"type": "ts"}))
node.on("ts_ok")(lambda message: node.answer(waiting.pop(0), {"type": "generate_ok", "id": message["body"]["ts"]})))"};
  CHECK(place.test("-w unique-ids --node-count 1") == 0);
}

TEST_CASE("a store that refuses every cas is wrong", "[programs]") {
  if (!tests::can_run("python3")) return;
  const Workplace place{R"(
values = {}
node.on("write")(lambda m: values.update({m["body"]["key"]: m["body"]["value"]}) or {"type": "write_ok"})
node.on("read")(lambda m: {"type": "read_ok", "value": values.get(m["body"]["key"])})
node.on("cas")(lambda m: {"type": "error", "code": )" +
                        std::to_string(GENERATE(20, 22)) + "})"};
  CHECK(place.test("-w lin-kv --node-count 1 --rate 50") == 1);
  CHECK(place.says("not-linearizable: n0 refused a cas"));
  CHECK(place.says("nothing-answered: no \"cas\" succeeded"));
}

TEST_CASE("the limit on open files is raised, or named", "[programs]") {
  if (!tests::can_run("python3")) return;
  const Workplace place{kEcho};
  CHECK(place.test("-w echo --node-count 4", "ulimit -Sn 24;") == 0);
  CHECK(place.test("-w echo --node-count 4", "ulimit -n 64;") == 2);
  CHECK(has(place.read("err"), "too many open files"));
}

TEST_CASE("faults and fates name the messages of programs", "[programs]") {
  if (!tests::can_run("python3")) return;
  const Workplace place{R"(
node.on("echo")(lambda m: [node.send("n2", {"type": kind, "m": m}) for kind in ("hello", "relay")] and None)
node.on("relay")(lambda m: node.answer(m["body"]["m"], {"type": "echo_ok", "echo": m["body"]["m"]["body"]["echo"]})))"};
  const std::string test = "program: python3 mine.py\nworkload: [{test: echo, concurrency: 1, stop: 2s}]\n";
  const auto drop = [&](const std::string& which) {
    return place.run(test + "messages: [{from: n1, to: n2, drop: true, " + which + "}]", "--trace t");
  };
  CHECK(drop("type: PROGRAM, nth: 2") == 1);
  CHECK(drop("type: hello, nth: 2") == 0);
  CHECK(drop("type: relay, nth: 3") == 1);
  CHECK(place.says("(request c1:3)"));
  CHECK(place.call("logs t") == 0);
  CHECK(place.run(test + "faults: [{when: {kind: recv, type: relay, nth: 2}, isolate: it}]", "") == 1);
  CHECK(place.says("n2 is isolated"));
}

TEST_CASE("fuzz scales its faults to the program's timeout, and names the nodes from n0", "[programs]") {
  if (!tests::can_run("python3")) return;
  const auto [every, shown] = GENERATE(table<std::string, std::string>({{"0.3", "300ms"}, {"4", "4s"}}));
  const Workplace place{R"(
node.on("echo")(lambda message: {"type": "echo_ok", "echo": message["body"]["echo"]})
node.run(lambda: node.send("n0", {"type": "ping"}), every=)" +
                        every + ")"};
  CHECK(place.call("fuzz --program 'python3 mine.py' -w echo --runs 2") == 0);
  CHECK(has(place.read("err"), "a timeout of " + shown));
}

TEST_CASE("fuzz finds a Raft that votes for an older log, and dates the wrong answer", "[programs]") {
  if (!tests::can_run("python3")) return;
  const Workplace place{R"(
from raft import Raft
class Careless(Raft):
    def on_request_vote(self, sender, body):
        super().on_request_vote(sender, {**body, "last": self.last()})
Careless().run())"};
  REQUIRE(place.call("fuzz --program 'python3 mine.py' -w lin-kv --runs 12 --no-shrink") == 1);
  REQUIRE(place.call("run fuzz-out/*.yaml --json --store store") == 1);
  const tools::Json violation = tools::Json::parse(place.read("out"))["results"][0]["violations"][0];
  CHECK(violation["invariant"] == "not-linearizable");
  CHECK(has(place.read("store/latest/history.json"), "\"time\":" + violation["at"].dump() + ","));
  CHECK(place.call("history store/latest/history.json -w lin-kv") == 1);
}

TEST_CASE("shrinking that is interrupted keeps what it has reached", "[programs]") {
  if (!tests::can_run("python3")) return;
  // The program presses Ctrl-C itself, when it is the only node: by then a test with two has failed.
  const Workplace place{R"(
import os
def answer(message):
    if not node.others:
        os.kill(int(os.environ["HOST_ID"]), 2)
    return {"type": "echo_ok", "echo": "wrong"}
node.on("echo")(answer))"};
  CHECK(place.call("fuzz --program 'python3 mine.py' -w echo -j 1", "HOST_ID=$$ exec") == 130);
  CHECK(place.says("(2 nodes, "));
  CHECK(place.says("not proved minimal"));
}
