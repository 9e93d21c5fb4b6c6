// The table of record kinds describes what traces really have.
#include "tools/runs/trace/record_kinds.hpp"

#include <algorithm>
#include <catch2/catch.hpp>
#include <fstream>

#include "core/json/json.hpp"
#include "core/trace/record.hpp"
#include "tests/tools/folder.hpp"

namespace {

bool has(const std::vector<std::string>& list, const std::string& item) {
  return std::find(list.begin(), list.end(), item) != list.end();
}

}  // namespace

TEST_CASE("the table has all kinds of records, in their order") {
  const std::vector<tools::RecordKind>& kinds = tools::record_kinds();
  REQUIRE(kinds.size() == core::kKinds + 2);
  for (std::size_t i = 0; i < core::kKinds; ++i) CHECK(kinds[i].name == name_of(static_cast<core::Kind>(i)));
  for (const tools::RecordKind& kind : kinds) {
    CAPTURE(kind.name);
    CHECK(kind.meaning.ends_with('.'));
    REQUIRE_FALSE(kind.texts.empty());
    CHECK(kind.texts.back().first == "else");
  }
}

TEST_CASE("the records of real runs have the fields that the table names, and no others") {
  const tests::Folder folder("record_kinds");
  for (const std::string scenario : {"leader-crash", "corrupt-disk", "city/city", "key-value", "replace-all"}) {
    REQUIRE(folder.call("run " SOURCE_DIR "/scenarios/" + scenario + ".yaml --trace t") == 0);
    std::ifstream trace(folder.path / "t");
    for (std::string line; std::getline(trace, line);) {
      const auto record = core::Json::parse(line);
      const auto kind_name = record["kind"].get<std::string>();
      const auto& kinds = tools::record_kinds();
      const auto kind =
          std::find_if(kinds.begin(), kinds.end(), [&](const auto& one) { return one.name == kind_name; });
      for (const auto& [name, value] : record.items())
        if (name != "kind" && name != "at" && !has(kind->fields, name)) FAIL(kind->name + " has no " + name);
    }
  }
}
