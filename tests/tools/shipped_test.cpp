// The files beside the scenarios keep step with the program and with the scenarios. When the format has changed, write
// schema.json and the reference in tools/docs/scenario-reference.md anew with `tools/test --regenerate`.
#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>

#include "sim/scenario/decode.hpp"
#include "tests/pinned.hpp"
#include "tools/runs/schema/fault_reference.hpp"
#include "tools/runs/schema/reference.hpp"
#include "tools/runs/schema/schema.hpp"

namespace {

namespace fs = std::filesystem;

const fs::path kScenarios = fs::path{SOURCE_DIR} / "scenarios";
const fs::path kReference = fs::path{SOURCE_DIR} / "tools/docs/scenario-reference.md";
const fs::path kShipped = kScenarios / "README.md";

std::string text_of(const fs::path& path) {
  std::ifstream in{path, std::ios::binary};
  std::ostringstream out;
  out << in.rdbuf();
  return out.str();
}

}  // namespace

TEST_CASE("scenarios/schema.json is what `bellwether schema` prints", "[pinned]") {
  tests::check_pinned(kScenarios / "schema.json", tools::scenario_schema());
}

TEST_CASE("the pages have the reference data on faults", "[pinned]") {
  tests::check_pinned(kScenarios / "../tools/runs/trace/faults.json", tools::faults_for_pages());
}

TEST_CASE("the reference in tools/docs/scenario-reference.md is what `bellwether schema --reference` prints",
          "[pinned]") {
  const std::string page = text_of(kReference);
  const std::string begin = "<!-- bellwether schema --reference -->\n", end = "<!-- end of the reference -->\n";
  const std::size_t from = page.find(begin) + begin.size(), to = page.find(end);
  REQUIRE(page.find(begin) < to);
  REQUIRE(to != std::string::npos);
  tests::check_pinned(kReference, page.substr(0, from) + tools::scenario_reference() + page.substr(to));
}

TEST_CASE("nothing in a shipped scenario deserves a warning") {
  for (const auto& entry : fs::recursive_directory_iterator{kScenarios}) {
    if (entry.path().extension() != ".yaml") continue;
    std::vector<sim::Problem> warnings;
    sim::decode(text_of(entry.path()), entry.path().string(), &warnings);
    if (entry.path().stem() == "storm" || entry.path().stem() == "slow-network") {  // they go beyond the limits
      REQUIRE(warnings.size() == 1);
      CHECK(warnings[0].message.find("`bully` and `liveness` may fail") != std::string::npos);
      continue;
    }
    if (entry.path().stem() == "two-late-claimants") {  // they are late on purpose
      REQUIRE(warnings.size() == 1);
      CHECK(warnings[0].message.find("is shorter than a round trip") != std::string::npos);
      continue;
    }
    if (entry.path().stem() == "jittery-leader-stays") {  // it is about that timer
      REQUIRE(warnings.size() == 1);
      CHECK(warnings[0].message.find("is shorter than answer_timeout") != std::string::npos);
      continue;
    }
    if (entry.path().parent_path().filename() == "studies") {  // decode() takes one variant
      REQUIRE(warnings.size() == 1);
      CHECK(warnings[0].message.find("runs all variants") != std::string::npos);
      continue;
    }
    for (const sim::Problem& warning : warnings) FAIL_CHECK(describe(warning, entry.path().string()));
  }
}

TEST_CASE("every scenario names the schema for editors, explains itself and stands in the table") {
  const std::string table = text_of(kShipped);
  std::size_t seen = 0;
  for (const auto& entry : fs::recursive_directory_iterator{kScenarios}) {
    if (entry.path().extension() != ".yaml") continue;
    INFO(entry.path());
    ++seen;
    const bool regress = entry.path().parent_path() != kScenarios;
    const std::string text = text_of(entry.path());
    CHECK(text.starts_with("# yaml-language-server: $schema=" + std::string{regress ? "../" : ""} +
                           "schema.json\n#\n# "));
    CHECK((regress || table.find("(" + entry.path().filename().string() + ")") != std::string::npos));
  }
  CHECK(seen > 20);
}
