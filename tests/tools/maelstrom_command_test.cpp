// `maelstrom test` with the programs in scenarios/programs.
#include <catch2/catch.hpp>

#include "core/json/json.hpp"
#include "sim/programs/actor/program_output.hpp"
#include "tests/support/folder.hpp"
#include "tests/tools/programs.hpp"

namespace {

using core::Json;

struct Call {
  int code = 0;
  Json result;
};

Call test_program(const std::string& workload, const std::string& program, const std::string& flags) {
  const tests::Folder folder{"maelstrom"};
  const int code = folder.call("maelstrom test --json -w " + workload + " --bin " SOURCE_DIR "/scenarios/programs/" +
                               program + " " + flags);
  INFO(folder.read("err"));
  return {code, Json::parse_or_discard(folder.read("out"))};
}

}  // namespace

TEST_CASE("a broadcast that sends each value once is refuted by a partition, and only by that", "[programs]") {
  if (!tests::can_run("python3")) return;
  const std::string flags = "--node-count 3 --time-limit 12 --nemesis-interval 5 ";
  const Call quiet = test_program("broadcast", "broadcast_once.py", flags);
  CHECK(quiet.code == 0);
  CHECK(quiet.result["valid"] == true);
  CHECK(quiet.result["repeatable"] == true);
  const Call cut = test_program("broadcast", "broadcast_once.py", flags + "--nemesis partition");
  CHECK(cut.code == 1);
  REQUIRE(cut.result["problems"].size() > 0);
  CHECK(cut.result["problems"][0]["what"] == "lost-broadcast");
  CHECK(cut.result["repeatable"] == true);
}

TEST_CASE("a test ends with the last final read, and judges everything until then", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"maelstrom_end"};
  folder.write("late.py", R"(#!/usr/bin/env python3
import os, sys, time
sys.dont_write_bytecode = True
sys.path.insert(0, ")" SOURCE_DIR R"(/scenarios/programs")
from node import Node
node, seen, fault = Node(), [], sys.argv[1]
def after(seconds): return time.time() - 1_700_000_000 > seconds
node.on("topology")(lambda message: {"type": "topology_ok"})
node.on("broadcast")(lambda message: seen.append(message["body"]["message"]) or {"type": "broadcast_ok"})
@node.on("read")
def read(message):
    if fault == "slow" and after(6): time.sleep(4)
    return {"type": "read_ok", "messages": seen[1:] if fault in ("slow", "forgets") and after(6) else seen}
node.run(lambda: fault.isdigit() and after(int(fault)) and os._exit(1), every=0.1)
)");
  std::filesystem::permissions(folder.path / "late.py", std::filesystem::perms::owner_all);
  const auto problem = [&](const std::string& fault) -> std::string {
    const int code =
        folder.call("maelstrom test --json -w broadcast --node-count 1 --time-limit 5 --bin ./late.py " + fault);
    return code == 0 ? "" : Json::parse(folder.read("out")).at("problems").at(0).at("what");
  };
  // The final reads begin at 15 s.
  CHECK(problem("14") == "program-ended");
  CHECK(problem("forgets") == "lost-broadcast");
  CHECK(problem("slow") == "lost-broadcast");
  CHECK(problem("25").empty());
}

TEST_CASE("right programs in Python and JavaScript survive partitions", "[programs]") {
  if (!tests::can_run("python3") || !tests::can_run("node")) return;
  const auto [workload, program] =
      GENERATE(table<std::string, std::string>({{"broadcast", "broadcast.py"}, {"g-counter", "counter.js"}}));
  CAPTURE(program);
  const Call call =
      test_program(workload, program, "--node-count 3 --time-limit 12 --nemesis partition --nemesis-interval 5");
  CHECK(call.code == 0);
  CHECK(call.result["valid"] == true);
  CHECK(call.result["repeatable"] == true);
  CHECK(call.result["problems"].empty());
}

TEST_CASE("a Raft whose leader reads without a quorum is refuted by partitions; one that asks is not", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"maelstrom_raft"};
  const std::string test =
      "maelstrom test -w lin-kv --node-count 3 --concurrency 4n --rate 20 --time-limit 20 --nemesis partition "
      "--nemesis-interval 5 --bin " SOURCE_DIR "/scenarios/programs/";
  CHECK(folder.call(test + "raft.py --seed 4") == 0);
  CHECK(folder.call(test + "stale_reads.py --seeds 4..5") == 1);  // not every partition cuts off the leader
  CHECK(folder.read("out").find("not-linearizable") != std::string::npos);
}

TEST_CASE("a compiled program is tested, also with a sanitizer", "[programs]") {
  if (!tests::can_run("g++")) return;
  const tests::Folder folder{"maelstrom_cpp"};
  const std::string binary = folder.path / "unique_ids";
  const auto compile = [](const std::string& arguments) { REQUIRE(std::system(("g++ " + arguments).c_str()) == 0); };
  compile("-std=c++17 -c " SOURCE_DIR "/scenarios/programs/unique_ids.cpp -o " + binary + ".o");
  for (const char* sanitizer : {"", "-fsanitize=address", "-fsanitize=thread"}) {  // their libraries claim addresses
    CAPTURE(sanitizer);
    compile(binary + ".o -o " + binary + " " + sanitizer);
    CHECK(folder.call("maelstrom test -w unique-ids --node-count 3 --time-limit 5 --bin " + binary) == 0);
  }
}

TEST_CASE("a sequencer without a quorum loses events in a partition, and only there", "[programs]") {
  if (!tests::can_run("python3")) return;
  const std::string flags = "--node-count 3 --time-limit 12 --nemesis-interval 5 ";
  CHECK(test_program("total-order", "sequencer.py", flags).code == 0);
  const Call cut = test_program("total-order", "sequencer.py", flags + "--nemesis partition");
  CHECK(cut.code == 1);
  REQUIRE(cut.result["problems"].size() > 0);
  CHECK(cut.result["problems"][0]["what"] == "delivered");
}

TEST_CASE("a total order by a quorum survives partitions", "[programs]") {
  if (!tests::can_run("python3")) return;
  const std::string flags = "--time-limit 12 --nemesis partition --nemesis-interval 3 --latency 5 ";
  const Call call = test_program("total-order", "quorum.py", flags);
  CHECK(call.result["repeatable"] == true);
  CHECK(call.result["problems"].empty());
  CHECK(call.result["stats"]["operations"]["submit"]["ok"] > 30);
  CHECK(test_program("total-order", "quorum.py", flags + "--seeds 2..4").code == 0);
}

TEST_CASE("the last words of a program tell how its last message began") {
  tools::ProgramOutput output;
  const auto say = [&](core::Member node, int ms, const std::string& text) {
    output.log.push_back({node, core::Instant{} + core::Duration::ms(ms), text});
  };
  for (const char* text : {"started", "got a message"}) say(0, 1, text);
  say(1, 2, "of another node");
  say(0, 3, "Error: no such key");
  CHECK(output.last_words(0) == std::vector<std::string>{"started", "got a message", "Error: no such key"});
  say(0, 4, "panic: nil map");
  for (const char* text : {"", "goroutine 1:", "main.go:1", "main.go:2", "main.go:3", "main.go:4", "end"})
    say(0, 4, text);
  CHECK(output.last_words(0) == std::vector<std::string>{"panic: nil map", "", "goroutine 1:", "...", "main.go:2",
                                                         "main.go:3", "main.go:4", "end"});
  CHECK(output.last_words(2).empty());
}

TEST_CASE("a trace names requests as the verdict does, and has what programs write to stderr", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"maelstrom_trace"};
  folder.write("node.py",
               "import json, sys\nfor line in sys.stdin:\n  m = json.loads(line); b = m['body']\n"
               "  sys.stderr.buffer.write(b'got \\xff ' + b['type'].encode() + b'\\n'); sys.stderr.flush()\n"
               "  r = {'type': b['type'] + '_ok', 'in_reply_to': b['msg_id']}\n"
               "  if b['type'] == 'generate': r['id'] = 7\n"
               "  print(json.dumps({'src': m['dest'], 'dest': m['src'], 'body': r}), flush=True)\n");
  CHECK(folder.call("maelstrom test -w unique-ids --node-count 1 --time-limit 3 --trace t --bin python3 -- node.py") ==
        1);
  const std::string verdict = folder.read("out");
  const std::size_t request = verdict.find("c1:1");
  REQUIRE(request != std::string::npos);
  REQUIRE(folder.call("logs t") == 0);
  const std::string log = folder.read("out");
  CHECK(log.find(R"(n0  gets request c1:1: {"type":"generate"})") != std::string::npos);
  CHECK(log.find(R"(n0  answers c1:1: {"type":"generate_ok","id":7})") != std::string::npos);
  CHECK(log.find("n0  logs: got \uFFFD generate") != std::string::npos);
}

TEST_CASE("a program that answers otherwise in a second run fails as not repeatable", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"maelstrom_counts"};
  folder.write("node.py",
               "import json, sys\nrun = open('/proc/self/stat').read().split()[0]  # its real id\n"
               "for n, line in enumerate(sys.stdin):\n  m = json.loads(line); b = m['body']\n"
               "  r = {'type': b['type'] + '_ok', 'in_reply_to': b['msg_id']}\n"
               "  if b['type'] == 'generate': r['id'] = f'{run}-{n}'\n"
               "  print(json.dumps({'src': m['dest'], 'dest': m['src'], 'body': r}), flush=True)\n");
  CHECK(folder.call("maelstrom test --json -w unique-ids --node-count 1 --time-limit 3 --bin python3 -- node.py") == 1);
  const Json result = Json::parse_or_discard(folder.read("out"));
  CHECK(result["repeatable"] == false);
  CHECK(result["problems"][0]["what"] == "not-repeatable");
  CHECK(result["warnings"].dump().find("n0 printed something else") != std::string::npos);
  CHECK(folder.call("fuzz --json -w unique-ids --node-count 1 --runs 1 --program 'python3 node.py'") == 1);
  CHECK(Json::parse_or_discard(folder.read("out"))["failures"][0]["signature"] == "not-repeatable");
}

TEST_CASE("a program that cannot run is refused with a reason", "[programs]") {
  if (!tests::can_run("sh")) return;
  const tests::Folder folder{"maelstrom_refused"};
  CHECK(folder.call("maelstrom test -w echo --bin ./there-is-none") == 2);
  CHECK(folder.read("err").find("there-is-none") != std::string::npos);
  CHECK(folder.call("maelstrom test -w echo --bin ./echo --nodes a,b,a") == 2);
  CHECK(folder.read("err").find("a name of its own") != std::string::npos);
  CHECK(folder.call("maelstrom test -w echo --bin ./echo --nodes c1,c2") == 2);
  CHECK(folder.read("err").find("'c1' is the name of a client") != std::string::npos);
  CHECK(folder.call("maelstrom test -w ecco --bin ./echo") == 2);
  CHECK(folder.read("err").find("did you mean 'echo'") != std::string::npos);
}

TEST_CASE("commands work as they stand in the exercises of Gossip Glomers", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"maelstrom_flags"};
  folder.write("node.py",
               "#!/usr/bin/env python3\nimport json, sys\nprint('hello', file=sys.stderr, flush=True)\n"
               "for n, line in enumerate(sys.stdin):\n  m = json.loads(line); b = m['body']\n"
               "  r = {'type': b['type'] + '_ok', 'in_reply_to': b['msg_id']}\n"
               "  if b['type'] == 'generate': r['id'] = [m['dest'], n]\n"
               "  if 'txn' in b: r['txn'] = [[f, k, v if f == 'w' else None] for f, k, v in b['txn']]\n"
               "  print(json.dumps({'src': m['dest'], 'dest': m['src'], 'body': r}), flush=True)\n");
  std::filesystem::permissions(folder.path / "node.py", std::filesystem::perms::owner_all);
  // The long dash stands on the page of exercise 6c.
  CHECK(folder.call("maelstrom test -w txn-rw-register --bin ./node.py --node-count 2 --concurrency 2n --time-limit 2 "
                    "--rate 10 --consistency-models read-uncommitted --availability total \u2013-nemesis partition") ==
        0);
  CHECK(folder.call("maelstrom test -w unique-ids --bin ./node.py --nodes a,b --time-limit 2 --log-stderr") == 0);
  CHECK(folder.read("err").find(" a: hello") != std::string::npos);
}

TEST_CASE("the flags of Maelstrom and Jepsen mean here what they mean there", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"maelstrom_jepsen"};
  // Answers most echoes: not the sixth of a node.
  folder.write("node.py",
               "#!/usr/bin/env python3\nimport json, sys\n"
               "for n, line in enumerate(sys.stdin):\n  m = json.loads(line); b = m['body']\n"
               "  r = {'type': b['type'] + '_ok', 'in_reply_to': b['msg_id']}\n"
               "  if 'echo' in b: r['echo'] = b['echo']\n  if b['type'] == 'generate': r['id'] = [m['dest'], n]\n"
               "  if n != 6 or 'echo' not in b:\n"
               "    print(json.dumps({'src': m['dest'], 'dest': m['src'], 'body': r}), flush=True)\n");
  std::filesystem::permissions(folder.path / "node.py", std::filesystem::perms::owner_all);
  const auto test = [&](const std::string& flags) {
    return folder.call("maelstrom test --json --time-limit 1 --bin node.py " + flags);
  };
  const auto result = [&] { return Json::parse(folder.read("out").substr(0, folder.read("out").find('\n'))); };

  // The names are n1 to n5, but n0, n1, ... after --node-count.
  CHECK(test("-w unique-ids --log-net-send --nemesis partition --nemesis-interval 0.5 --availability total") == 0);
  CHECK(folder.read("err").find("n5 answers c5:1: {") != std::string::npos);
  CHECK(test("-w unique-ids --node-count 2 --nodes a,b --log-net-recv --username admin") == 0);
  CHECK(folder.read("err").find("n0 gets request c1:1: {") != std::string::npos);
  CHECK(folder.read("err").find("--username has no effect: ") != std::string::npos);
  CHECK(test("-w unique-ids --node a -n b,c --rate 100000") == 2);  // only the names are wrong
  CHECK(folder.read("err").find("'b,c'") != std::string::npos);
  CHECK(test("--rate 0 --test-count 2") == 1);  // nothing was tested
  CHECK_FALSE(result()["stats"]["operations"].contains("read"));

  // An echo without an answer is wrong, whatever the availability.
  CHECK(test("-w echo --node a --rate 30 --concurrency 9 --availability 0.9") == 1);
  CHECK(result()["problems"].size() == 1);
  CHECK(test("-w echo --node a --rate 30 --concurrency 9 --availability 0.99") == 1);
  CHECK(result()["problems"].size() == 2);
  CHECK(test("-w echo --availability 2") == 2);
}

TEST_CASE("a program that ends is a problem, and what it said is told", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"maelstrom_ends"};
  folder.write("node.py", "import sys\nsys.stdin.readline()\nraise ValueError('no idea')\n");
  CHECK(folder.call("maelstrom test -w echo --node-count 1 --time-limit 3 --bin python3 -- node.py") == 1);
  const std::string out = folder.read("out");
  CHECK(out.find("ended by itself with exit code 1 at 0.00") != std::string::npos);
  CHECK(out.find("  the last line for it was {") != std::string::npos);
  CHECK(out.find("ValueError: no idea") != std::string::npos);
}

TEST_CASE("text in any letters can be told, however long it is", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"maelstrom_letters"};
  // Returns what nobody has written, ends a line with half a character, and ends when it is asked to echo.
  folder.write("node.py",
               "import json, os, sys\nfor line in sys.stdin:\n  m = json.loads(line); b = m['body']\n"
               "  if b['type'] == 'echo': sys.exit(3)\n"
               "  r = {'type': b['type'] + '_ok', 'in_reply_to': b['msg_id']}\n"
               "  if b['type'] == 'read': r['messages'] = ['\u00e9' * 90, 'x' + '\u00e9' * 90]\n"
               "  print(json.dumps({'src': m['dest'], 'dest': m['src'], 'body': r}), flush=True)\n"
               "  if b['type'] == 'read': os.write(1, ('\u00e9' * 90).encode()[:-1]); sys.stdin.read()\n");
  CHECK(folder.call("maelstrom test --json -w broadcast --node-count 1 --time-limit 5 --bin python3 -- node.py") == 1);
  const Json lost = Json::parse_or_discard(folder.read("out"));
  CHECK(lost["problems"].dump().find("unsent-message") != std::string::npos);
  CHECK(lost["warnings"].dump().find("without a line end") != std::string::npos);

  std::string letters;
  for (int i = 0; i < 300; ++i) letters += "\u00e9";
  folder.write("echo.yaml",
               "version: 1\nnodes: 2\nprogram: python3 node.py\nworkload:\n  - {test: echo}\n"
               "  - {request: {type: echo, echo: " +
                   letters +
                   "}, to: n1, at: 1s}\n"
                   "  - {request: {type: echo, echo: x" +
                   letters + "}, to: n2, at: 1s}\n");
  CHECK(folder.call("run echo.yaml --json") == 1);
  const Json ended = Json::parse_or_discard(folder.read("out"))["results"][0]["violations"];
  REQUIRE(ended.size() > 1);
  for (const std::size_t node : {0U, 1U}) CHECK(ended[node]["invariant"] == "program-ended");
}

TEST_CASE("programs that print without end are stopped, and their author is told why", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"maelstrom_storm"};
  folder.write("node.py",
               "import json, sys\n"
               "for line in sys.stdin:\n"
               "  m = json.loads(line)\n"
               "  other = {'n0': 'n1', 'n1': 'n0'}[m['dest']]\n"
               "  text = json.dumps({'src': m['dest'], 'dest': other, 'body': {'type': 'again'}})\n"
               "  sys.stdout.write(60000 * (text + chr(10)))\n"
               "  sys.stdout.flush()\n");
  CHECK(folder.call("maelstrom test --json -w echo --node-count 2 --time-limit 5 --bin python3 -- node.py") == 1);
  const Json result = Json::parse_or_discard(folder.read("out"));
  REQUIRE(result["problems"].size() > 0);
  CHECK(result["problems"][0]["what"] == "message-storm");
  CHECK(result["repeatable"] == true);
}

TEST_CASE("the author of a program that ends is not told to flush", "[programs]") {
  if (!tests::can_run("sh")) return;
  const tests::Folder folder{"maelstrom_ended"};
  CHECK(folder.call("maelstrom test -w echo --node-count 2 --time-limit 12 --bin sh -- -c 'read line; exit 3'") == 1);
  CHECK(folder.read("out").find("program-ended") != std::string::npos);
  CHECK(folder.read("out").find("flush") == std::string::npos);
}

TEST_CASE("a program with a full path runs whatever PATH holds", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"maelstrom_narrow_path"};
  CHECK(folder.call("maelstrom test -w echo --bin /bin/false", "PATH=/nowhere") == 1);
  CHECK(folder.read("out").find("program-ended") != std::string::npos);
}

TEST_CASE("Ctrl-C ends all programs and leaves no files", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"maelstrom_interrupted"};
  folder.write("node.py", "import time\nwhile True: time.sleep(0.0001)\n");
  CHECK(folder.call("maelstrom test -w echo --bin python3 -- node.py", "TMPDIR=. timeout --preserve-status -s INT 1") ==
        130);
  const int searched = std::system(("pgrep -f '" + folder.path.string() + "/[n]ode.py'").c_str());
  CHECK(WEXITSTATUS(searched) == 1);  // no such process
  for (const auto& entry : std::filesystem::directory_iterator(folder.path))
    CHECK_FALSE(entry.path().filename().string().starts_with("bellwether-programs"));
}
