// `bellwether bench`, as a program reads it.
#include <catch2/catch.hpp>
#include <cstdio>

#include "core/json/json.hpp"
#include "tests/support/folder.hpp"
#include "tools/bench/bench_compare.hpp"
#include "tools/bench/suites/live_group.hpp"

namespace {

struct Call {
  int status = 0;
  std::string out;
};

Call call_bench(const std::string& arguments) {
  Call call;
  FILE* pipe = popen((BINARY_DIR "/bellwether bench " + arguments).c_str(), "r");
  REQUIRE(pipe != nullptr);
  char buffer[4096];
  while (std::fgets(buffer, sizeof buffer, pipe) != nullptr) call.out += buffer;
  call.status = pclose(pipe);
  return call;
}

}  // namespace

TEST_CASE("the event queue is measured against its lower bound") {
  const Call call = call_bench("--filter queue --min-time 0.01 --json");
  REQUIRE(call.status == 0);
  const core::Json document = core::Json::parse(call.out);
  CHECK(document["format"] == "bellwether-bench");
  CHECK(document["version"] == 1);
  REQUIRE(document["benchmarks"].size() == 3);
  for (const core::Json& row : document["benchmarks"]) {
    CHECK(row["name"].get<std::string>().starts_with("queue/pending/"));
    CHECK(row["item"] == "pop and push");
    CHECK(row["ns_each"] > 0.1);
    CHECK(row["items_per_s"].get<double>() * row["ns_each"].get<double>() == Approx(1e9));
    CHECK(row["of_floor"] > 0.01);
    CHECK(row["bytes_each"].is_null());
  }
}

TEST_CASE("a benchmark is slower only if it is so each time, and by its floor if it has one") {
  const tools::BenchFigures before{{"noisy", 10, {}}, {"slower", 10, {}}, {"machine", 10, 0.5}, {"share", 10, 0.5}};
  const tools::BenchFigures now{
      {"noisy", 20, {}}, {"slower", 20, {}}, {"machine", 20, 0.5}, {"share", 5, 0.25}, {"new", 1, {}}};
  const auto again = [](const std::string& name) {
    return tools::BenchFigure{name, name == "noisy" ? 10.5 : 15, 0.25};
  };
  const std::vector<tools::BenchChange> changes = tools::compare_benchmarks(before, now, again);
  CHECK(tools::changes_text(changes, {}) ==
        "noisy                            105 % of the time before\n"
        "slower                           150 % of the time before: slower in all 5 tries\n"
        "machine                          100 % of the time before, by its floor\n"
        "share                            200 % of the time before, by its floor: slower in all 5 tries\n"
        "new                              nothing to compare\n"
        "2 of 4 slower by more than 10 %\n");
}

TEST_CASE("--compare measures again what seems slower, and refuses other files") {
  const tests::Folder folder{"bench_compare"};
  const auto compare = [&](const std::string& ns) {
    folder.write("before.json", R"({"format": "bellwether-bench", "version": 1, "benchmarks": )"
                                R"([{"name": "queue/pending/10", "ns_each": )" +
                                    ns + "}]}");
    return folder.call("bench --filter pending/10/ --min-time 0.01 --json --compare before.json");
  };
  CHECK(compare("1e9") == 0);
  CHECK(compare("1e-9") == 1);
  CHECK(core::Json::parse(folder.read("out"))["benchmarks"][0]["tries"] == 5);
  CHECK(compare("\"fast\"") == 2);
  CHECK(folder.read("err").find("before.json: has no results of benchmarks") != std::string::npos);
  CHECK(folder.call("bench --compare missing.json") == 2);
}

TEST_CASE("the table has a row for each benchmark and says what an item is") {
  const std::string table = call_bench("--filter pending/10/ --min-time 0.01").out;
  CHECK(table.starts_with("benchmark"));
  CHECK(table.find("\nqueue/pending/10 ") != std::string::npos);
  CHECK(table.find("pop and push\n") != std::string::npos);
}

TEST_CASE("a filter that fits nothing and a time that is none are bad usage") {
  CHECK(WEXITSTATUS(call_bench("--filter nothing_of_the_kind 2>/dev/null").status) == 2);
  CHECK(WEXITSTATUS(call_bench("--min-time soon 2>/dev/null").status) == 2);
}

TEST_CASE("a paced load that is far behind loses no event to a full outbox", "[live]") {
  // All are due at once, as after a stall of the machine. An outbox takes 10,000.
  CHECK_NOTHROW(bench::measure({.events = 12'000, .outstanding = 1'000, .rate = 1'000'000'000}));
}
