// `grade`: rubrics, what was handed in, points, and the whole command with programs that are right, wrong or broken.
#include <sys/stat.h>

#include <catch2/catch.hpp>

#include "core/json/json.hpp"
#include "tests/support/folder.hpp"
#include "tests/tools/programs.hpp"
#include "tests/tools/text.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/programs/grade/imports.hpp"
#include "tools/programs/grade/prepare.hpp"
#include "tools/programs/grade/rubric.hpp"
#include "tools/programs/grade/submissions.hpp"

using tests::has;

namespace {

namespace fs = std::filesystem;
using core::Json;

constexpr const char* kEcho = "version: 1\nnodes: 1\nduration: 5s\nworkload: [{test: echo, stop: 3s}]\n";

void write_program(const tests::Folder& folder, const std::string& name, const std::string& text) {
  folder.write(name, text);
  fs::permissions(folder.path / name, fs::perms::owner_all);
}

// A folder with scenarios and a rubric.
struct Course : tests::Folder {
  explicit Course(const std::string& name) : Folder(name) {
    write("echo.yaml", kEcho);
    write("none.yaml", "version: 1\nnodes: 3\n");
    write("demo.yaml", std::string{kEcho} + "expect: {violations: [wrong-echo]}\n");
  }
  [[nodiscard]] tools::Rubric load(const std::string& rubric) const {
    write("rubric.yaml", rubric);
    return tools::load_rubric(path / "rubric.yaml");
  }
  // What is wrong with it, from the line on.
  [[nodiscard]] std::string complaint(const std::string& rubric) const {
    try {
      static_cast<void>(load(rubric));
    } catch (const tools::BadInput& error) {
      const std::string text = error.what(), file = (path / "rubric.yaml").string() + ":";
      return text.starts_with(file) ? text.substr(file.size()) : text;
    }
    return "";
  }
};

}  // namespace

TEST_CASE("a rubric is a list of scenarios, or has one", "[programs]") {
  const Course course{"rubric"};
  const tools::Rubric plain = course.load(
      "- {scenario: echo.yaml, seeds: 2..4, points: 6}\n"
      "- {scenario: ./echo.yaml, points: 1}\n");
  REQUIRE(plain.items.size() == 2);
  CHECK(plain.items[0].scenario.name == "echo");
  CHECK(plain.items[0].seeds.first == 2);
  CHECK(plain.items[0].seeds.size() == 3);
  CHECK(plain.items[1].seeds.size() == 1);
  CHECK(show(plain.points()) == "7");
  const tools::Rubric keys =
      course.load("version: 1\nprogram: python3 node.py\nscenarios: [{scenario: echo.yaml, points: 2}]\n");
  CHECK(keys.program == "python3 node.py");
  CHECK(keys.items.size() == 1);
}

TEST_CASE("mistakes in a rubric are told with their place", "[programs]") {
  const Course course{"rubric_mistakes"};
  const auto wrong = [&](const std::string& rubric, const std::string& expected) {
    const std::string found = course.complaint(rubric);
    INFO(rubric << found);
    CHECK(has(found, expected));
  };
  wrong("- {scenario: echo.yaml, pionts: 6}\n", "1:25: unknown key 'pionts' in scenarios; did you mean 'points'?");
  wrong("- {scenario: echo.yaml}\n", "1:3: scenarios: 'points' is missing");
  wrong("- {points: 1}\n", "1:3: scenarios: 'scenario' is missing");
  wrong("- {scenario: ecco.yaml, points: 1}\n", "1:14: scenario: there is no file ");
  wrong("- {scenario: none.yaml, points: 1}\n", "tests no program");
  wrong("- {scenario: demo.yaml, points: 1}\n", "passes only if the program is wrong");
  wrong("- {scenario: echo.yaml, seeds: 5, points: 1}\n", "1:32: seeds: '5' is not a range; write it as in 1..200");
  wrong("- {scenario: echo.yaml, seeds: 5..1, points: 1}\n", "is empty");
  wrong("- {scenario: echo.yaml, points: 1.555}\n", "1:33: points: '1.555' is not a number such as");
  wrong("version: 1\nbuild: make\nscenarios: [{scenario: echo.yaml, points: 2}]\n",
        "2:1: build: also say what to start");
  CHECK(show(course.load("- {scenario: echo.yaml, points: 2.5}\n- {scenario: echo.yaml, points: 0.05}\n").points()) ==
        "2.55");
  wrong("- {scenario: echo.yaml, points: 0}\n", "1:33: points: 0 is out of range");
  wrong("[]\n", "1:1: a rubric is a list of scenarios, as in `- {scenario: ");
  wrong("echo.yaml\n", "1:1: a rubric is a list of scenarios");
  wrong("version: 2\nscenarios: [{scenario: echo.yaml, points: 2}]\n", "1:10: version: this program reads version 1");
  wrong("version: 1\nprogram: \"'\"\nscenarios: [{scenario: echo.yaml, points: 2}]\n", "2:10: program: ");
  wrong(kEcho, "'scenarios' is missing");
}

TEST_CASE("points are in proportion to the runs that passed; all of them only if all did", "[programs]") {
  const tools::RubricItem item{.scenario = {}, .seeds = {1, 3}, .points = {1'000}};
  CHECK(show(item.points_for(0)) == "0");
  CHECK(show(item.points_for(1)) == "3.33");
  CHECK(show(item.points_for(2)) == "6.66");
  CHECK(show(item.points_for(3)) == "10");
  const tools::RubricItem many{.scenario = {}, .seeds = {1, 1000}, .points = {100}};
  CHECK(show(many.points_for(999)) == "0.99");
  CHECK(tools::show({.hundredths = 205}) == "2.05");
  CHECK(tools::show({.hundredths = 250}) == "2.5");
}

TEST_CASE("what was handed in: executable files, and folders with one", "[programs]") {
  const tests::Folder folder{"submissions"};
  for (const char* name : {"cat", "dan", "eve", "__MACOSX", ".git"}) fs::create_directory(folder.path / name);
  for (const char* name : {"bob.py", "cat/it's", "eve/a", "eve/b", "__MACOSX/x", ".git/x"})
    write_program(folder, name, "");
  folder.write("README", "");
  folder.write("dan/node.py", "");
  const std::string place = folder.path;
  const auto prepared = [&](const std::string& given, const std::string& program) {
    const tools::Rubric rubric{.file = "", .program = program, .items = {}};
    tools::Submissions found = tools::find_submissions(given, rubric);
    for (tools::Submission& one : found.programs) tools::prepare(one, rubric, folder.path / ".copies" / one.name);
    return found;
  };
  const tools::Submissions found = prepared(place, "");
  REQUIRE(found.programs.size() == 4);
  CHECK(found.programs[0].name == "bob.py");
  CHECK(found.programs[0].program.command == "python3 " + place + "/bob.py");
  CHECK(found.programs[1].program.command == "'" + place + "/cat/it'\\''s'");
  CHECK(found.programs[2].program.command == "python3 " + place + "/dan/node.py");
  REQUIRE(found.programs[3].candidates.size() == 2);
  CHECK(found.programs[3].candidates[0].rank == found.programs[3].candidates[1].rank);
  CHECK(found.left_out == std::vector<std::string>{"README"});

  const tools::Submissions started = prepared(place, "python3 node.py");
  CHECK(has(started.programs[1].problem, "lacks the file that the rubric starts: python3 node.py"));
  CHECK(started.programs[2].program.command == "python3 " + place + "/dan/node.py");
  const tools::Submissions own = prepared(place + "/dan/", "python3 ./node.py");
  REQUIRE(own.programs.size() == 1);
  CHECK(own.programs[0].name == "dan");
  CHECK(prepared(place + "/bob.py", "").programs.size() == 1);
  CHECK_THROWS_AS(prepared(place + "/README", ""), tools::BadInput);

  fs::create_directories(folder.path / "fay/lab/out/pkg");
  folder.write("fay/lab/out/pkg/Main.class", "");
  const std::string lab = place + "/fay/lab";
  CHECK(prepared(place, "java -cp out:lib/* pkg.Main").programs[4].program.command ==
        "java -cp '" + lab + "/out:" + lab + "/lib/*' pkg.Main");
  CHECK(prepared(place, "java -cp out:lib/* pkg.Main").programs[4].program.file == "lab/out/pkg/Main.class");
  CHECK(prepared(place, "java pkg.Main").programs[4].program.command == "env CLASSPATH=" + lab + "/out/ java pkg.Main");
}

TEST_CASE("only statements import a file", "[programs]") {
  const tests::Folder folder{"imports"};
  const auto imports = [&](const std::string& script, const std::string& line) {
    folder.write(script, line + "\n");
    const std::set<std::string> names = tools::imports_in(folder.path / script);
    return names.contains("ann") || names.contains("ann.js") || names.contains("ann.sh");
  };
  for (const char* line : {"import ann", "  import os, ann.net as net  # ours", "from ann import (",
                           "from . import ann", "import sys; import ann", "sys.path.append(here + '/../ann')"}) {
    INFO(line);
    CHECK(imports("a.py", line));
  }
  for (const char* line : {"NOTE = 'Collaborators (required): ann'", "from ann we have learned much", "# import ann",
                           "import ann as she said it", "print('import ann')", "json.load(open('../ann/x.json'))"}) {
    INFO(line);
    CHECK_FALSE(imports("a.py", line));
  }
  for (const char* line : {"const a = require('./ann');", "} from \"./ann.js\"", "require(__dirname + '/ann.js')"}) {
    INFO(line);
    CHECK(imports("a.js", line));
  }
  CHECK_FALSE(imports("a.js", "// require('./ann')"));
  CHECK(imports("a.sh", ". \"$(dirname \"$0\")/ann.sh\""));
  CHECK_FALSE(imports("a.sh", "echo thanks to ann.sh"));
}

TEST_CASE("programs get the points that they deserve, and a reason for each lost one", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"grades"};
  const fs::path samples = SOURCE_DIR "/scenarios/programs";
  fs::create_directory(folder.path / "in");
  fs::copy(samples / "node.py", folder.path / "in");
  fs::copy(samples / "broadcast.py", folder.path / "in" / "ann.py");
  fs::copy(samples / "broadcast_once.py", folder.path / "in" / "<b>#1.py");
  write_program(folder, "in/no-interpreter", "#!/no/such/interpreter\n");
  write_program(folder, "in/prints", "#!/bin/sh\nprintf 'hello \\377\\033[31m\\n'\n");
  folder.write("rubric.yaml", "- {scenario: " + (samples / "broadcast-calm.yaml").string() +
                                  ", seeds: 1..2, points: 4}\n"
                                  "- {scenario: " +
                                  (samples / "broadcast.yaml").string() + ", points: 6}\n");
  CHECK(folder.call("grade rubric.yaml in --json --junit grades.xml --report grades.html -j 2") == 1);
  INFO(folder.read("err"));
  CHECK(has(folder.read("err"), "not graded: node.py"));
  const Json grades = Json::parse_or_discard(folder.read("out"));
  REQUIRE(grades["programs"].size() == 4);
  const Json &once = grades["programs"][0], &ann = grades["programs"][1];
  CHECK(ann["name"] == "ann.py");
  CHECK(ann["points"] == 10);
  CHECK(once["points"] == 4);
  CHECK(once["scenarios"][1]["failure"]["invariant"] == "lost-broadcast");
  CHECK(grades["programs"][2]["points"] == 0);
  CHECK(has(grades["programs"][2]["scenarios"][0]["failure"]["detail"], "interpreter in the first line"));
  CHECK(grades["programs"][3]["points"] == 0);

  const std::string page = folder.read("grades.html");
  CHECK(has(page, "&lt;b&gt;#1.py"));
  CHECK_FALSE(has(page, "<b>#1.py"));
  CHECK(has(page, "href=\"grades-runs/%3Cb%3E%231.py-2.html\""));
  CHECK(has(folder.read("grades-runs/<b>#1.py-2.html"), "lost-broadcast"));
  CHECK_FALSE(fs::exists(folder.path / "grades-runs" / "ann.py-1.html"));
  const std::string count =
      "import sys, xml.etree.ElementTree as t; r = t.parse(sys.argv[1]).getroot(); "
      "sys.exit(10 * len(r) + len(r.findall('*/*/failure')))";
  const int parsed = std::system(("python3 -c \"" + count + "\" " + (folder.path / "grades.xml").string()).c_str());
  CHECK(WEXITSTATUS(parsed) == 45);
}

TEST_CASE("a program that never ends costs the others nothing, and Ctrl-C stops the grading", "[programs]") {
  if (!tests::can_run("python3")) return;
  const Course course{"grades_endless"};
  for (const char* name : {"in", "tmp"}) fs::create_directory(course.path / name);
  write_program(course, "in/endless", "#!/bin/sh\nwhile :; do echo '{}'; done\n");
  write_program(course, "in/silent", "#!/bin/sh\nexec sleep 1000000\n");
  course.write("rubric.yaml", "- {scenario: echo.yaml, seeds: 1..1000, points: 4}\n");
  CHECK(course.call("grade rubric.yaml in/endless --timeout 1s") == 1);
  CHECK(has(course.read("out"), "0 of 1000 runs passed; time-limit with seed 1"));
  CHECK(course.call("grade rubric.yaml in", "TMPDIR=tmp " + tests::signalled_once("ls tmp/*")) == 130);
  CHECK(has(course.read("err"), "interrupted; 0 of 2 programs are graded"));
  CHECK(is_empty(course.path / "tmp"));
  course.write("rubric.yaml", "- {scenario: echo.yaml, points: 4}\n");
  CHECK(course.call("grade rubric.yaml in/silent") == 1);
  CHECK(has(course.read("out"), "no-init-answer"));
}
