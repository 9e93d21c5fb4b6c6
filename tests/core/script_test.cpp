// Replays the stories in script/. After `tools/test --regenerate`, read their diff like any other change.
#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "tests/core/script_runner.hpp"
#include "tests/pinned.hpp"

namespace {

std::string read(const std::filesystem::path& path) {
  std::ostringstream text;
  text << std::ifstream{path}.rdbuf();
  return text.str();
}

}  // namespace

TEST_CASE("protocol stories go as they are written down", "[pinned]") {
  int stories = 0;
  for (const auto& file : std::filesystem::directory_iterator{SOURCE_DIR "/tests/core/script"}) {
    ++stories;
    tests::check_pinned(file.path(), tests::replay(read(file.path())));
  }
  CHECK(stories >= 15);
}

TEST_CASE("a story's commands are checked") {
  CHECK_THROWS_WITH(tests::replay("start\n"), "a story begins with its group");
  CHECK_THROWS_WITH(tests::replay("group 3\nfly n1\n"), "unknown command: fly n1");
  CHECK_THROWS_WITH(tests::replay("group 3\ncrash n9\n"), "no such node: n9");
  CHECK_THROWS_WITH(tests::replay("group 3 quorum=some\n"), "unknown option: quorum=some");
  CHECK(tests::replay("group 1\n# nothing\n\nstart\nrun 3s\nstate\n").find("leader, promised 1, trusts n1") !=
        std::string::npos);
}
