// The scenario format knows the tests of tools/programs/launch by their names.
#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>
#include <regex>
#include <set>
#include <sstream>

#include "sim/judge/histories/check.hpp"
#include "sim/programs/clients/service.hpp"
#include "sim/scenario/format_test.hpp"
#include "sim/scenario/rules.hpp"
#include "sim/scenario/workloads.hpp"

namespace {

using Names = std::set<std::string>;

Names names_in(const auto& list) {
  return {list.begin(), list.end()};
}

// Names of two words or more in quotes, in all sources of the tests.
Names names_in_sources() {
  const std::regex name{"\"([a-z]+(-[a-z]+)+)\""};
  Names found;
  for (const std::string folder : {"/sim/judge/operations", "/sim/judge/histories", "/sim/programs/clients",
                                   "/tools/programs/launch", "/tools/programs/maelstrom"})
    for (const auto& entry : std::filesystem::recursive_directory_iterator{SOURCE_DIR + folder}) {
      if (entry.path().extension() != ".cpp") continue;
      std::ostringstream text;
      text << std::ifstream{entry.path()}.rdbuf();
      const std::string source = text.str();
      for (std::sregex_iterator at{source.begin(), source.end(), name}, end; at != end; ++at) found.insert((*at)[1]);
    }
  return found;
}

}  // namespace

TEST_CASE("every test that a scenario can name has a checker") {
  for (const std::string_view name : sim::workload_names()) CHECK(tools::is_workload(name));
}

TEST_CASE("every rule that a program can violate is described") {
  Names known = names_in(sim::workload_names());
  for (const auto& [service, ignored] : tools::make_services(1)) known.insert(service);
  known.insert({"node-logs", "key-does-not-exist", "precondition-failed"});  // a folder, and errors in histories
  known.merge(names_in(sim::format::kConsistencyModels));
  for (const sim::Rule& rule : sim::test_rules()) known.emplace(rule.name);
  std::size_t rules = 0;
  for (const std::string& name : names_in_sources()) {
    INFO(name << " is no rule in sim/scenario/test_rules.cpp");
    CHECK(known.contains(name));
    ++rules;
  }
  CHECK(rules > 30);
}
