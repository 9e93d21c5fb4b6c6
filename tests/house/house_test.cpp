// The tree keeps the house rules, and each rule bites: it is fed a sample that breaks it and one that does not.
#include <catch2/catch.hpp>
#include <cstdio>

#include "tests/house/rules.hpp"
#include "tests/support/folder.hpp"

namespace {

using house::Complaints;
using house::SourceFile;

template <class Rule>
void require_clean(Rule rule) {
  const std::vector<SourceFile> files = house::read_tree(SOURCE_DIR);
  REQUIRE(files.size() > 20);
  for (const SourceFile& file : files)
    for (const std::string& complaint : rule(file)) FAIL_CHECK(complaint);
}

std::string output_of(const std::string& command) {
  std::string output;
  FILE* pipe = popen(command.c_str(), "r");
  REQUIRE(pipe != nullptr);
  char buffer[4096];
  while (std::fgets(buffer, sizeof buffer, pipe) != nullptr) output += buffer;
  REQUIRE(pclose(pipe) == 0);
  return output;
}

bool includes(const std::string& path, const std::string& line) {
  return house::include_direction(SourceFile(path, line)).empty();
}

bool bans(const std::string& line, const std::string& path = "core/x.cpp") {
  return !house::banned_names(SourceFile(path, line)).empty();
}

std::string repeat(const std::string& text, int times) {
  std::string out;
  for (int i = 0; i < times; ++i) out += text;
  return out;
}

}  // namespace

TEST_CASE("the tree keeps the include direction") {
  require_clean(house::include_direction);
}
TEST_CASE("the parts of sim/ and tools/ keep their order") {
  require_clean(house::order_of_parts);
  const auto complaints = [](const std::string& path, const std::string& included) {
    return house::order_of_parts(SourceFile(path, "#include \"" + included + "\"\n")).size();
  };
  CHECK(complaints("tools/search/fuzz/x.cpp", "tools/runs/report/x.hpp") == 0);
  CHECK(complaints("tools/runs/report/x.cpp", "tools/search/fuzz/x.hpp") == 1);
  CHECK(complaints("tools/helpers/x.cpp", "tools/base/x.hpp") == 1);
  CHECK(complaints("sim/run/world/x.cpp", "sim/judge/steps/x.hpp") == 0);
  CHECK(complaints("sim/kernel/calls/x.cpp", "sim/programs/actor/x.hpp") == 1);
  CHECK(complaints("sim/hunt/x.cpp", "sim/base/text/x.hpp") == 1);
}
TEST_CASE("core and sim avoid banned names") {
  require_clean(house::banned_names);
}
TEST_CASE("files are narrow and free of tabs") {
  require_clean(house::layout);
}
TEST_CASE("the pages that sources name exist") {
  require_clean(house::dead_links);
  const auto complaints = [](const std::string& line) {
    return house::dead_links(SourceFile("tools/cli/x.cpp", line + "\n")).size();
  };
  CHECK(complaints("say(\"See tools/docs/nodes.md, and [this](verdicts.md#bully).\");") == 0);
  CHECK(complaints("say(\"See tools/docs/nodes.md or tools/docs/gone.md.\");") == 1);
}
TEST_CASE("directories form no cycle") {
  for (const std::string& complaint : house::include_cycles(house::read_tree(SOURCE_DIR))) FAIL_CHECK(complaint);
}

TEST_CASE("cycles are noticed, also long ones and those by way of a subdirectory") {
  const auto file = [](const std::string& path, const std::string& included) {
    return SourceFile(path, "#include \"" + included + "\"\n");
  };
  const auto cycles = [](const std::vector<SourceFile>& files) { return house::include_cycles(files).size(); };
  CHECK(cycles({file("sim/a/x.cpp", "sim/b/x.hpp"), file("sim/b/x.cpp", "sim/b/x.hpp")}) == 0);
  CHECK(cycles({file("sim/a/x.cpp", "sim/b/x.hpp"), file("sim/b/y.cpp", "sim/a/y.hpp")}) == 2);
  CHECK(cycles({file("net/a/x.cpp", "net/b/x.hpp"), file("net/b/x.cpp", "net/c/x.hpp"),
                file("net/c/x.cpp", "net/a/x.hpp")}) == 3);
  CHECK(cycles({file("sim/a/c/x.cpp", "sim/b/x.hpp"), file("sim/b/x.cpp", "sim/a/x.hpp")}) == 2);
  CHECK(cycles({file("sim/a/c/x.cpp", "sim/a/x.hpp"), file("sim/a/x.cpp", "sim/a/c/x.hpp")}) == 2);
}

TEST_CASE("the protocol, the engine and the simulator's actor include no application") {
  for (const SourceFile& file : house::read_tree(SOURCE_DIR)) {
    const bool general = (file.in("core") && !file.in("core/apps")) || file.in("net/port") || file.in("net/runtime") ||
                         file.path == "sim/run/world/actor.hpp";
    for (const std::string& line : file.lines)
      if (general && line.starts_with("#include \"core/apps/")) FAIL_CHECK(file.path + ": " + line);
  }
}

TEST_CASE("the root holds little") {
  std::vector<std::string> names = house::top_level(SOURCE_DIR);
  // Users and other suites leave their output here, so a checkout is judged by what git tracks.
  const std::string untracked =
      "\n" + output_of("git -C '" SOURCE_DIR "' ls-files -z --others --directory 2>/dev/null | tr '\\0' '\\n'");
  std::erase_if(names, [&](const std::string& name) {
    return untracked.find("\n" + name + "\n") != std::string::npos ||
           untracked.find("\n" + name + "/\n") != std::string::npos;
  });
  CHECK(house::top_level_names(names) == Complaints{});
  CHECK(house::top_level_names({"core", ".ci", "README.md"}).empty());
  CHECK(house::top_level_names({"core", "utils", "notes.md"}).size() == 2);
}

TEST_CASE("nothing lies loose in tools/") {
  std::vector<std::string> files = house::top_level(SOURCE_DIR "/tools");
  std::erase_if(files, [](const auto& name) { return std::filesystem::is_directory(SOURCE_DIR "/tools/" + name); });
  CHECK(house::files_in_tools(files) == Complaints{});
  CHECK(house::files_in_tools({"main.cpp", "setup.sh"}).empty());
  CHECK(house::files_in_tools({"schema.cpp", "helpers"}).size() == 2);
}

// Its folder's path was once searched for the names of the project's own folders.
TEST_CASE("the project can be built wherever it stands") {
  const tests::Folder folder("house");
  const std::string above = folder.path / "sim/check/a b/explore";
  std::filesystem::create_directories(above);
  std::filesystem::create_directory_symlink(SOURCE_DIR, above + "/hunt");
  const std::string output = output_of("cmake -G Ninja -S '" + above + "/hunt' -B '" + above + "/build' 2>&1");
  CHECK(output.find("written to") != std::string::npos);
}

TEST_CASE("core's objects touch nothing of the machine") {
  const std::string symbols = output_of("nm -C --undefined-only " BINARY_DIR "/libbellwether_core_*.a");
  CHECK(symbols.find(" U ") != std::string::npos);
  CHECK(house::foreign_symbols(symbols) == Complaints{});
}

TEST_CASE("a foreign symbol is noticed") {
  const auto noticed = [](const std::string& symbol) {
    return !house::foreign_symbols("node.cpp.o:\n                 U " + symbol + "\n").empty();
  };
  CHECK(noticed("clock_gettime"));
  CHECK(noticed("time"));
  CHECK(noticed("fopen"));
  CHECK(noticed("pthread_create"));
  CHECK(noticed("std::random_device::_M_getval()"));
  CHECK(noticed("std::chrono::_V2::steady_clock::now()"));
  CHECK_FALSE(noticed("abort"));
  CHECK_FALSE(noticed("fprintf"));
  CHECK_FALSE(noticed("core::timer_time(core::Instant)"));
}

TEST_CASE("includes that point the wrong way are noticed") {
  CHECK(includes("core/a.cpp", "#include \"core/base/time.hpp\""));
  CHECK(includes("core/a.cpp", "#include <vector>"));
  CHECK_FALSE(includes("core/a.cpp", "#include \"sim/run/world/replay.hpp\""));
  CHECK_FALSE(includes("core/a.cpp", "#include <unistd.h>"));
  CHECK_FALSE(includes("core/a.cpp", "  #  include <nlohmann/json.hpp>"));
  CHECK(includes("sim/a.cpp", "#include \"core/base/time.hpp\""));
  CHECK(includes("sim/scenario/decode.cpp", "#include <yaml-cpp/yaml.h>"));
  CHECK_FALSE(includes("sim/scenario/decode.hpp", "#include <yaml-cpp/yaml.h>"));
  CHECK_FALSE(includes("sim/run/world/a.cpp", "#include <yaml-cpp/yaml.h>"));
  CHECK_FALSE(includes("sim/a.cpp", "#include \"net/a.hpp\""));
  CHECK_FALSE(includes("sim/a.cpp", "#include \"tools/a.hpp\""));
  CHECK_FALSE(includes("net/a.cpp", "#include \"sim/a.hpp\""));
  CHECK(includes("net/a.cpp", "#include <boost/asio.hpp>"));
  CHECK(includes("core/json/json.cpp", "#include <nlohmann/json.hpp>"));
  CHECK_FALSE(includes("net/a.cpp", "#include <nlohmann/json.hpp>"));
  CHECK_FALSE(includes("tools/a.cpp", "#include <nlohmann/json.hpp>"));
  CHECK(includes("net/a.cpp", "#include \"core/json/json.hpp\""));
  CHECK_FALSE(includes("core/node/a.cpp", "#include \"core/json/json.hpp\""));
  CHECK(includes("net/a.cpp", "#include <sqlite3.h>"));
  CHECK(includes("net/include/bellwether/a.hpp", "#include <bellwether/application.hpp>"));
  CHECK_FALSE(includes("net/include/bellwether/a.hpp", "#include <boost/asio.hpp>"));
  CHECK_FALSE(includes("sim/include/bellwether/a.hpp", "#include <nlohmann/json.hpp>"));
  CHECK_FALSE(includes("sim/include/bellwether/a.hpp", "#include \"core/base/time.hpp\""));
  CHECK_FALSE(includes("net/a.cpp", "#include <bellwether/simulate.hpp>"));
  CHECK(includes("tools/a.cpp", "#include \"sim/a.hpp\""));
  CHECK_FALSE(includes("tools/a.cpp", "#include \"tests/house/tree.hpp\""));
}

TEST_CASE("banned names are noticed, look-alikes are not") {
  CHECK(bans("auto t = std::chrono::steady_clock::now();"));
  CHECK(bans("std::unordered_map<int, int> m;"));
  CHECK(bans("int x = rand();"));
  CHECK(bans("int x = std::rand() + time(nullptr);"));
  CHECK(bans("float f;"));
  CHECK(bans("#include <random>"));
  CHECK(bans("std::function<void()> f;", "sim/x.hpp"));
  CHECK(bans("double d = std::pow(2, x);"));
  CHECK_FALSE(bans("int x = operand(1) + wall_time(2);"));
  CHECK_FALSE(bans("// std::chrono would be wrong here"));
  CHECK_FALSE(bans("const char* s = \"rand(\";"));
  CHECK_FALSE(bans("bool volatile_storage = floating;"));
  CHECK_FALSE(bans("std::thread t;", "tools/x.cpp"));
  CHECK_FALSE(bans("std::thread t;", "sim/kernel/calls/x.cpp"));
  CHECK(bans("std::thread t;", "sim/programs/clients/x.cpp"));
}

TEST_CASE("wide, tabbed and unguarded files are noticed") {
  const auto complaints = [](const std::string& path, const std::string& text) {
    return house::layout(SourceFile(path, text)).size();
  };
  CHECK(complaints("x.cpp", std::string(120, 'x')) == 0);
  CHECK(complaints("x.cpp", std::string(121, 'x')) == 1);
  CHECK(complaints("x.cpp", repeat("\u03c6", 120)) == 0);
  CHECK(complaints("x.cpp", "\tint x;") == 1);
  CHECK(complaints("x.hpp", "int x;") == 1);
  CHECK(complaints("x.hpp", "// What it is.\n#pragma once\n") == 0);
}

TEST_CASE("comments and literals are stripped, lines stay") {
  CHECK(house::strip("a // b\nc") == "a \nc");
  CHECK(house::strip("a /* b\n b */ c") == "a \n c");
  CHECK(house::strip(R"(f("x\"y", '"', 1'000))") == R"(f("", "", 1'000))");
  CHECK(house::strip("R\"(a\n\"b\")\" c") == "\"\"\n c");
}
