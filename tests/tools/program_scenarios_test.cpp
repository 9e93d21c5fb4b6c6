// `run` with scenarios whose nodes are programs.
#include <catch2/catch.hpp>
#include <filesystem>
#include <set>

#include "core/json/json.hpp"
#include "tests/support/folder.hpp"
#include "tests/tools/programs.hpp"

namespace {

using core::Json;

// Answers `generate` with an id that is made of what `id` says, in Python.
std::string id_program(const std::string& before, const std::string& id) {
  return "import json, os, sys, time\n" + before +
         "\nfor line in sys.stdin:\n"
         "  m = json.loads(line); b = m['body']\n"
         "  r = {'type': b['type'] + '_ok', 'in_reply_to': b['msg_id']}\n"
         "  if b['type'] == 'generate':\n" +
         id + "    r['id'] = f'{mark}-{count}'\n" +
         "  print(json.dumps({'src': m['dest'], 'dest': m['src'], 'body': r}), flush=True)\n";
}

// Counts on after a restart, if its file is still there.
const std::string kCountsInFile =
    id_program("mark = 'id'\ncount = int(open('count').read()) if os.path.exists('count') else 0",
               "    count += 1\n    open('count', 'w').write(str(count))\n");
// Counts anew in each second of the date.
const std::string kCountsInSecond =
    id_program("mark, count = 0, 0",
               "    now = int(time.time())\n    mark, count = (mark, count + 1) if now == mark else (now, 1)\n");

std::string ids_scenario(const std::string& rest) {
  return "version: 1\nduration: 8s\nnodes: 1\nprogram: python3 code/ids.py\n"
         "workload: [{test: unique-ids, rate: 20/s, stop: 7s, concurrency: 20}]\n" +
         rest;
}

// What the one run of ids.yaml in this folder violates.
std::set<std::string> violated(const tests::Folder& folder, const std::string& rest) {
  folder.write("ids.yaml", ids_scenario(rest));
  const int code = folder.call("run ids.yaml --json");
  INFO(rest << folder.read("err"));
  const Json results = Json::parse_or_discard(folder.read("out"))["results"];
  REQUIRE(results.size() == 1);
  CHECK(results[0]["stats"]["operations"]["generate"]["ok"] > 100);  // also after a restart
  std::set<std::string> names;
  for (const Json& violation : results[0]["violations"]) names.insert(violation["invariant"]);
  CHECK(code == (names.empty() ? 0 : 1));
  return names;
}

const std::set<std::string> kNothing, kDuplicates{"duplicate-id"};

}  // namespace

TEST_CASE("shipped scenarios of programs meet their expectations, whatever the number of threads", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"program_scenarios"};
  CHECK(folder.call("run " SOURCE_DIR "/scenarios/programs/*.yaml --seeds 1..2 -j 2") == 0);
  INFO(folder.read("out") << folder.read("err"));
  CHECK(folder.read("out").find("6 passed, 0 failed") != std::string::npos);
}

TEST_CASE("a crash costs a program its memory, and only amnesia its folder", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"program_folders"};
  std::filesystem::create_directory(folder.path / "code");
  folder.write("code/ids.py", kCountsInFile);
  const std::string crash = "faults: [{at: 3s, crash: n1, for: 500ms}]\n";
  CHECK(violated(folder, "") == kNothing);  // what an earlier run has left would not matter either
  CHECK(violated(folder, crash) == kNothing);
  CHECK(violated(folder, "group: {storage: volatile}\n" + crash) == kDuplicates);
  CHECK(violated(folder, "faults: [{at: 2s, disk: {node: n1, fault: corrupt}}, {at: 3s, crash: n1, for: 500ms}]\n") ==
        kDuplicates);
}

TEST_CASE("a program sees the jumps of its wall clock", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"program_clocks"};
  std::filesystem::create_directory(folder.path / "code");
  folder.write("code/ids.py", kCountsInSecond);
  CHECK(violated(folder, "faults: [{at: 4s, clock: {node: n1, step: 1h, drift: 100000ppm}}]\n") == kNothing);
  CHECK(violated(folder, "faults: [{at: 4s, clock: {node: n1, step: -2s}}]\n") == kDuplicates);
}

TEST_CASE("--program replaces the scenario's, and the verdict says how to repeat that", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"program_flag"};
  std::filesystem::create_directory(folder.path / "code");
  folder.write("code/ids.py", "print('hello')\n");
  folder.write("mine.py", kCountsInFile);
  folder.write("ids.yaml", ids_scenario(""));
  CHECK(folder.call("run ids.yaml") == 1);
  CHECK(folder.read("out").find("not-json") != std::string::npos);
  CHECK(folder.read("out").find("Other output belongs on stderr") != std::string::npos);
  CHECK(folder.call("run ids.yaml --program 'python3 mine.py' --trace run.jsonl") == 0);
  CHECK(folder.read("out").find("--seed 1 --program 'python3 mine.py'") != std::string::npos);
  CHECK(folder.read("out").find("generate: ") != std::string::npos);
  CHECK(folder.call("view run.jsonl") == 0);
  CHECK(folder.call("run ids.yaml --program 'python3 ids.py'") == 1);  // no such file: Python says so
  CHECK(folder.read("out").find("ended by itself with exit code 2") != std::string::npos);
}

TEST_CASE("a scenario that cannot test its program is refused with what to do", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"program_refused"};
  const auto refuses = [&](const std::string& text, const std::string& call, const std::string& reason) {
    std::filesystem::create_directory(folder.path / "sub");
    folder.write("sub/s.yaml", "version: 1\nnodes: 1\n" + text);
    CHECK(folder.call(call) == 2);
    INFO(folder.read("err"));
    CHECK(folder.read("err").find(reason) != std::string::npos);
  };
  const std::string test = "workload: [{test: echo}]\n";
  folder.write("mine.py", "");
  refuses(test, "run sub/s.yaml", "has a test and no program");
  refuses("", "run sub/s.yaml --program ./mine", "has no test for the program");
  refuses("program: ./mine\n" + test, "run sub/s.yaml", "there is no file ./mine in sub");
  refuses("program: python3 mine.py\n" + test, "run sub/s.yaml", "there is no file mine.py in sub");
  refuses("program: no-such-program\n" + test, "run sub/s.yaml", "no-such-program in the folders of PATH");
  refuses("program: python3 -V\n" + test, "check sub/s.yaml", "tests programs, which `check` cannot do");
}

TEST_CASE("Ctrl-C leaves no files of programs behind", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"program_interrupted"};
  std::filesystem::create_directory(folder.path / "code");
  std::filesystem::create_directory(folder.path / "tmp");
  folder.write("code/ids.py", kCountsInFile);
  folder.write("ids.yaml",
               "version: 1\nduration: 10h\nnodes: 1\nprogram: python3 code/ids.py\n"
               "workload: [{test: unique-ids}]\n");
  const std::string by = "TMPDIR=tmp " + tests::signalled_once("ls tmp/*");
  CHECK(folder.call("run ids.yaml", by) == 130);
  CHECK(is_empty(folder.path / "tmp"));
  CHECK(folder.call("maelstrom test -w unique-ids --time-limit 36000 --bin python3 -- code/ids.py", by) == 130);
  CHECK(is_empty(folder.path / "tmp"));
}
