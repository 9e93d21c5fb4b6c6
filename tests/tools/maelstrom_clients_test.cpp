#include <algorithm>
#include <catch2/catch.hpp>
#include <set>

#include "sim/judge/histories/check.hpp"
#include "sim/programs/clients/maelstrom_clients.hpp"
#include "sim/programs/clients/scattered_values.hpp"
#include "sim/programs/clients/topology.hpp"
#include "sim/scenario/format_test.hpp"
#include "tests/tools/fake_nodes.hpp"

using tests::FakeGroup;
using tests::FakeNode;
using tests::message_line;
using tests::reply_line;
using tests::SharedMemoryNode;
using tests::small_plan;
using tools::History;
using tools::Json;
using tools::MaelstromClients;
using tools::Operation;
using tools::TestPlan;
using Result = Operation::Result;

namespace {

std::vector<tools::Contradiction> nothing_wrong(const std::string&, const History&) {
  return {};
}

std::vector<tools::Contradiction> by_the_rules(const std::string& workload, const History& history) {
  return tools::check_history(workload, history, {});
}

struct TestRun {
  History history;
  std::vector<std::string> lines;
  std::vector<sim::Outside::Problem> problems;
  tools::OperationStats stats;
  bool idle = false;  // at the end nothing was left to do

  [[nodiscard]] std::size_t count(const std::string& rule) const {
    return static_cast<std::size_t>(
        std::count_if(problems.begin(), problems.end(), [&](const auto& problem) { return problem.rule == rule; }));
  }
};

TestRun run(const TestPlan& plan, const FakeNode& node, std::uint64_t seed = 1,
            const tools::HistoryChecker& check = nothing_wrong) {
  MaelstromClients clients(plan, seed, check);
  FakeGroup group(clients, plan, std::vector<FakeNode>(plan.node_names.size(), node));
  group.run();
  TestRun result{clients.history(), group.lines(), {}, clients.stats(), false};
  result.idle = clients.next_timer() == core::Instant::never();
  result.problems = clients.end(group.now());
  return result;
}

bool is_setup(const Json& message) {
  return message["body"]["type"] == "init" || message["body"]["type"] == "topology";
}

// Answers the setup; `serve` does the rest.
FakeNode after_setup(FakeNode serve) {
  return [serve = std::move(serve)](const Json& message) -> std::vector<std::string> {
    if (!is_setup(message)) return serve(message);
    return {reply_line(message, {{"type", message["body"]["type"].get<std::string>() + "_ok"}})};
  };
}

}  // namespace

TEST_CASE("every workload runs to its end, and all operations are answered") {
  for (const std::string_view name : sim::workload_names()) {
    DYNAMIC_SECTION(name) {
      const TestPlan plan = small_plan(std::string(name));
      const TestRun test = run(plan, SharedMemoryNode(plan.workload), 1, by_the_rules);
      for (const auto& problem : test.problems) FAIL_CHECK(problem.rule << ": " << problem.detail);
      CHECK(test.idle);
      CHECK(test.history.size() > 150);
      CHECK(std::none_of(test.history.begin(), test.history.end(),
                         [](const Operation& each) { return each.result == Result::unknown; }));
      CHECK(std::is_sorted(test.history.begin(), test.history.end(),
                           [](const Operation& a, const Operation& b) { return a.begin < b.begin; }));
      const bool reads_at_end =
          std::any_of(test.history.begin(), test.history.end(), [](const Operation& each) { return each.last; });
      CHECK(reads_at_end == plan.has_final_reads());
      CHECK(test.stats.answers.max < core::Duration::ms(2));
    }
  }
}

TEST_CASE("nodes that keep everything to themselves are found out in every workload with shared data") {
  for (const std::string_view name : sim::workload_names()) {
    if (name == "echo" || name.ends_with("-order")) continue;  // nothing is shared, or the judge of the run finds it
    DYNAMIC_SECTION(name) {
      const TestPlan plan = small_plan(std::string(name));
      std::vector<FakeNode> nodes;
      for (std::size_t i = 0; i < plan.node_names.size(); ++i) nodes.emplace_back(SharedMemoryNode(plan.workload));
      MaelstromClients clients(plan, 1, by_the_rules);
      FakeGroup group(clients, plan, std::move(nodes));
      group.run();
      CHECK_FALSE(clients.end(group.now()).empty());
    }
  }
}

TEST_CASE("a lock that stays held after a timeout does not end the test") {
  const std::string late = GENERATE("acquire", "release");
  TestPlan plan = small_plan("mutex");
  plan.time_limit = core::Duration::s(40);
  SharedMemoryNode right(plan.workload);
  Json first;  // acquire, whose releases never take effect
  const auto serve = [&](const Json& message) -> std::vector<std::string> {
    const Json& body = message["body"];
    if (first.is_null() && body["type"] == "acquire") first = message;
    if (first.is_null() || body["owner"] != first["body"]["owner"]) return right(message);
    if (body["type"] == "release") return {};
    const std::vector<std::string> answer = right(message);
    return late == "acquire" ? std::vector<std::string>{} : answer;
  };
  const TestRun test = run(plan, after_setup(serve), 1, by_the_rules);
  CHECK(test.problems.empty());
  CHECK(std::ranges::count(test.history, Result::ok, &Operation::result) > 200);
}

TEST_CASE("equal seeds give equal lines, other seeds give others") {
  const TestPlan plan = small_plan("txn-list-append");
  const TestRun first = run(plan, SharedMemoryNode(plan.workload), 7);
  CHECK(first.lines == run(plan, SharedMemoryNode(plan.workload), 7).lines);
  CHECK(first.lines != run(plan, SharedMemoryNode(plan.workload), 8).lines);
}

TEST_CASE("values are distinct, few follow each other, and each seed has others") {
  constexpr std::size_t kCount = 20'000;
  const auto values_of = [](std::uint64_t seed) {
    std::set<std::uint64_t> values;
    tools::ScatteredValues scattered{seed};
    for (std::size_t i = 0; i < kCount; ++i) values.insert(scattered.next());
    return values;
  };
  const std::set<std::uint64_t> values = values_of(1), others = values_of(2);
  CHECK(values.size() == kCount);
  CHECK(*values.begin() >= 100);
  CHECK(*values.rbegin() < 1'000'000);
  CHECK(std::ranges::count_if(values, [&](std::uint64_t one) { return values.contains(one + 1); }) < 2000);
  CHECK(std::ranges::count_if(values, [&](std::uint64_t one) { return others.contains(one); }) < 2000);
}

TEST_CASE("lines to nodes have the form of Maelstrom's") {
  const TestRun test = run(small_plan("broadcast", 2), SharedMemoryNode("broadcast"));
  CHECK(test.lines.at(0) ==
        R"({"id":0,"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1"]}})");
  CHECK(
      test.lines.at(2) ==
      R"({"id":2,"src":"c0","dest":"n0","body":{"type":"topology","msg_id":3,"topology":{"n0":["n1"],"n1":["n0"]}}})");
}

TEST_CASE("each request is in the trace, and its answer too, or that there was none") {
  const TestPlan plan = small_plan("echo", 1);
  MaelstromClients clients(plan, 1, nothing_wrong);
  std::size_t requests = 0;
  FakeGroup group(clients, plan, {after_setup([&](const Json& message) -> std::vector<std::string> {
                    if (++requests % 50 == 0) return {};
                    return {reply_line(message, {{"type", "echo_ok"}, {"echo", message["body"]["echo"]}})};
                  })});
  group.run();
  std::set<core::EventId> open;
  std::size_t without_answer = 0;
  for (const sim::Outside::Fact& fact : group.facts()) {
    CHECK(fact.record.node == 0);
    if (fact.record.kind == core::Kind::request) CHECK(open.insert(fact.record.id).second);
    if (fact.record.kind == core::Kind::answer) CHECK(open.erase(fact.record.id) == 1);
    if (fact.record.kind == core::Kind::answer && fact.more.fact.empty()) ++without_answer;
  }
  CHECK(open.empty());
  CHECK(without_answer == requests / 50);
  CHECK(group.facts().at(2).record.id == core::EventId::asked_by(clients.history()[0].client, 1));
  CHECK(group.facts().at(2).more.detail == "echo");
}

TEST_CASE("topologies") {
  const std::vector<std::string> names = {"n0", "n1", "n2", "n3", "n4"};
  CHECK(tools::neighbours("grid", names)["n1"] == Json({"n4", "n2", "n0"}));
  CHECK(tools::neighbours("line", names)["n1"] == Json({"n0", "n2"}));
  CHECK(tools::neighbours("total", names)["n4"] == Json({"n0", "n1", "n2", "n3"}));
  CHECK(tools::neighbours("tree3", names)["n1"] == Json({"n0", "n4"}));
}

TEST_CASE("error codes decide whether an operation may have had an effect") {
  TestPlan plan = small_plan("lin-kv", 1);
  const auto all_fail_with = [&](const Json& code) {
    return run(plan, after_setup([&](const Json& message) -> std::vector<std::string> {
                 return {reply_line(message, {{"type", "error"}, {"code", code}})};
               }));
  };
  const auto unknown_writes = [](const TestRun& test) {
    return std::count_if(test.history.begin(), test.history.end(), [](const Operation& each) {
      CHECK((each.result == Result::unknown) == (each.end == core::Instant::never()));
      return each.result == Result::unknown && each.request["type"] != "read";
    });
  };
  CHECK(unknown_writes(all_fail_with(22)) == 0);
  const TestRun crashed = all_fail_with(13);
  CHECK(unknown_writes(crashed) > 50);
  CHECK(crashed.count("nothing-answered") == 1);
  CHECK(crashed.stats.counts.at(0).ok == 0);
}

TEST_CASE("each type of request must succeed once, but a store may refuse what it does not have") {
  const auto refuse = [](const std::string& workload, const std::string& type, int code) {
    return run(small_plan(workload), [=, right = SharedMemoryNode(workload)](const Json& message) mutable {
      if (message["body"]["type"] != type) return right(message);
      return std::vector{reply_line(message, {{"type", "error"}, {"code", code}})};
    });
  };
  const TestRun adds = refuse("g-counter", "add", 13);
  REQUIRE(adds.problems.size() == 1);
  CHECK(adds.problems[0].rule == "nothing-answered");
  CHECK(
      adds.problems[0].detail.starts_with("no \"add\" succeeded, so the test says nothing about it; the first one, {"));
  CHECK(refuse("lin-kv", "cas", 22).problems.empty());
}

TEST_CASE("a total order that nobody tells the judge of says nothing") {
  const TestRun test = run(small_plan("total-order"), after_setup([](const Json& message) -> std::vector<std::string> {
                             return {reply_line(message, {{"type", "submit_ok"}})};
                           }));
  REQUIRE(test.problems.size() == 1);
  CHECK(test.problems[0].rule == "nothing-delivered");
}

TEST_CASE("a client whose request was not answered gets a new number and goes on") {
  TestPlan plan = small_plan("g-set", 1);
  plan.concurrency = 2;
  std::size_t requests = 0;
  const TestRun test = run(plan, after_setup([&](const Json& message) -> std::vector<std::string> {
                             if (++requests % 5 == 0) return {};
                             const bool read = message["body"]["type"] == "read";
                             return {reply_line(message, read ? Json{{"type", "read_ok"}, {"value", Json::array()}}
                                                              : Json{{"type", "add_ok"}})};
                           }));
  std::set<std::uint32_t> numbers;
  for (const Operation& each : test.history) {
    numbers.insert(each.client);
    if (each.result == Result::unknown) CHECK(each.request["type"] == "add");
    if (each.result == Result::failed) CHECK(each.end - each.begin == core::Duration::s(5));
  }
  CHECK(numbers.size() > 2);
  CHECK(test.problems.empty());
}

TEST_CASE("odd lines are reported once for each kind and node, and the test goes on") {
  const auto chatty = [](const Json& message) -> std::vector<std::string> {
    const Json& src = message["src"];
    const Json& dest = message["dest"];
    Json answer = Json::parse(reply_line(message, {{"type", "echo_ok"}, {"echo", message["body"]["echo"]}}));
    answer["time"] = 3;
    return {"received \xff a message",
            "[1, 2]",
            message_line(dest, src, "no object"),
            message_line(dest, "nobody", {{"type", "hello"}}),
            message_line(dest, "c999", {{"type", "hello"}}),
            message_line(dest, src, {{"type", "echo_ok"}}),
            message_line(dest, src, {{"type", "echo_ok"}, {"in_reply_to", 4000}}),
            answer.dump(),
            answer.dump()};  // repeated answers are ignored
  };
  const TestRun test = run(small_plan("echo", 2), after_setup(chatty));
  for (const char* rule : {"not-json", "malformed-message", "unknown-destination", "unasked-answer", "extra-key"})
    CHECK(test.count(rule) == 2);
  CHECK(test.problems.size() == 10);
  CHECK(test.history.size() > 150);
  CHECK(test.stats.counts.at(0).ok == test.history.size());
  CHECK(Json(test.problems.at(0).detail).dump().find("n") != std::string::npos);  // valid UTF-8
}

TEST_CASE("a silent node is named, and the other nodes are tested") {
  const TestPlan plan = small_plan("g-counter", 2);
  SharedMemoryNode right("g-counter");
  const TestRun test = run(
      plan, [&](const Json& message) { return message["dest"] == "n1" ? std::vector<std::string>{} : right(message); });
  REQUIRE(test.problems.size() == 1);
  CHECK(test.problems[0].rule == "no-init-answer");
  CHECK(test.problems[0].node == 1);
  CHECK(test.problems[0].detail.find("flush") != std::string::npos);
  REQUIRE_FALSE(test.history.empty());  // the final reads
  for (const Operation& each : test.history) CHECK(each.node == 0);
}

TEST_CASE("a node that starts again gets init and topology again") {
  const TestPlan plan = small_plan("broadcast", 1);
  MaelstromClients clients(plan, 1, nothing_wrong);
  FakeGroup group(clients, plan, {SharedMemoryNode("broadcast")});
  group.start(0);  // the run starts it once more
  group.run();
  const auto count = std::count_if(group.lines().begin(), group.lines().end(),
                                   [](const std::string& line) { return is_setup(Json::parse(line)); });
  CHECK(count == 3);  // the first init's answer comes too late to matter
  CHECK(clients.end(group.now()).empty());
}

TEST_CASE("contradictions become problems of the node that was asked last") {
  const auto complain = [](const std::string& workload, const History&) -> std::vector<tools::Contradiction> {
    return {{"wrong", workload + " is wrong", {0, 3}}};
  };
  const TestPlan plan = small_plan("echo");
  const TestRun test = run(plan, SharedMemoryNode(plan.workload), 1, complain);
  REQUIRE(test.problems.size() == 1);
  CHECK(test.problems[0].detail ==
        "echo is wrong (requests " + test.history[0].name() + " and " + test.history[3].name() + ")");
  CHECK(test.problems[0].node == test.history[3].node);
}

TEST_CASE("ids above 64 bits stay different, also within lists") {
  const std::string before = GENERATE("", "[\"n0\",");
  int next = 0;
  const TestRun test = run(small_plan("unique-ids", 1), after_setup([&](const Json& message) {
                             std::string line = reply_line(message, {{"type", "generate_ok"}, {"id", 0}});
                             const std::string id = before + "34028236692093846346337460743176821" +
                                                    std::to_string(1000 + next++) + (before.empty() ? "" : "]");
                             return std::vector{line.replace(line.find("\"id\":0") + 5, 1, id)};
                           }));
  std::set<std::string> ids;
  for (const Operation& each : test.history) ids.insert(each.answer["id"].dump());
  CHECK(ids.size() == test.history.size());
  CHECK(test.history[0].answer["id"].dump().find("e+") == std::string::npos);  // not rounded
}

TEST_CASE("a message that is nested too deeply is malformed; brackets in texts do not count") {
  const auto rule_of = [](const std::string& value) {
    return tools::read_line(R"({"src":"n0","dest":"c1","body":{"type":"echo_ok","echo":)" + value + "}}").rule;
  };
  const auto nested = [](std::size_t depth) { return std::string(depth, '[') + std::string(depth, ']'); };
  CHECK(rule_of(nested(400)).empty());
  CHECK(rule_of(nested(40'000)) == "malformed-message");
  CHECK(rule_of("\"\\\"" + nested(1'000) + "\"").empty());
}

TEST_CASE("a planned request has a form that its workload knows") {
  const auto with_request = [](const std::string& workload, const std::string& body) {
    TestPlan plan = small_plan(workload);
    plan.requests = {{.node = 0, .at = core::Instant{} + core::Duration::s(1), .body = body}};
    return plan;
  };
  const std::vector<std::pair<std::string, std::string>> right = {
      {"echo", R"({"type":"echo","echo":{"a":[1,"x"]}})"},
      {"unique-ids", R"({"type":"generate"})"},
      {"broadcast", R"({"type":"broadcast","message":"hello"})"},
      {"broadcast", R"({"type":"broadcast","message":-1})"},
      {"broadcast", R"({"type":"broadcast","message":1000000000000})"},
      {"g-set", R"({"type":"add","element":[null]})"},
      {"g-counter", R"({"type":"add","delta":7})"},
      {"pn-counter", R"({"type":"add","delta":-7})"},
      {"lin-kv", R"({"type":"write","key":"k","value":{"a":1}})"},
      {"kafka", R"({"type":"send","key":"5","msg":1.5})"},
      {"txn-list-append", R"({"type":"txn","txn":[["append","k",1],["r","k",null]]})"},
      {"txn-rw-register", R"({"type":"txn","txn":[["w","k",1]]})"},
      {"total-order", R"({"type":"submit","event":"mine","depends_on":[]})"}};
  for (const auto& [workload, body] : right) {
    CAPTURE(workload, body);
    const TestPlan plan = with_request(workload, body);
    REQUIRE(plan.problem().empty());
    const TestRun test = run(plan, SharedMemoryNode(workload), 1, by_the_rules);
    for (const auto& problem : test.problems) FAIL_CHECK(problem.rule << ": " << problem.detail);
    CHECK_FALSE(test.history.empty());
  }
  const std::vector<std::pair<std::string, std::string>> wrong = {
      {"echo", R"({"type":"foo"})"},
      {"g-counter", R"({"type":"add"})"},
      {"g-counter", R"({"type":"add","delta":-1})"},
      {"pn-counter", R"({"type":"add","delta":18446744073709551615})"},
      {"kafka", R"({"type":"send","key":5,"msg":1})"},
      {"txn-rw-register", R"({"type":"txn","txn":[["append","k",1]]})"},
      {"total-order", R"({"type":"submit"})"},
      {"broadcast", R"({"type":"read","msg_id":1})"}};
  for (const auto& [workload, body] : wrong) {
    CAPTURE(workload, body);
    CHECK_FALSE(with_request(workload, body).problem().empty());
  }
  CHECK(with_request("g-counter", R"({"type":"add"})").problem() ==
        R"(the request at 1.000 s is none that the test g-counter has: {"type":"add"}; possible: )"
        "{type: add, delta: 0 to 10^12} and {type: read}");
}

TEST_CASE("planned events have the names of their requests, and depend on those that were acknowledged") {
  TestPlan plan = small_plan("total-order");
  const auto plan_event = [&](int second, const std::string& body) {
    plan.requests.push_back({.node = 1, .at = core::Instant{} + core::Duration::s(second), .body = body});
  };
  plan_event(1, R"({"type":"submit","event":"a","depends_on":[]})");
  plan_event(2, R"({"type":"submit","event":"b","depends_on":["a","taken away"]})");
  const TestRun test = run(plan, SharedMemoryNode(plan.workload));
  REQUIRE(test.history.size() == 2);
  for (const Operation& each : test.history) CHECK(each.request["event"] == each.name());
  CHECK(test.history[1].request["depends_on"] == Json::array({test.history[0].name()}));
}

TEST_CASE("nodes cannot have the names of clients and services, nor names that need quotes") {
  const auto problem = [](const std::string& name) {
    TestPlan plan = small_plan("echo");
    plan.node_names[1] = name;
    return plan.problem();
  };
  CHECK(problem("node-1").empty());
  for (const char* name : {"c1", "lin-kv"})
    CHECK(problem(name).find("name of a client or service") != std::string::npos);
  CHECK(problem("a\"b").find("letters, digits") != std::string::npos);
}

TEST_CASE("visibility is the time until each read has an element") {
  const auto at = [](int ms) { return core::Instant{} + core::Duration::ms(ms); };
  const auto read = [&](int ms, const Json& seen) {
    return Operation{2,      0,          {{"type", "read"}}, {{"type", "read_ok"}, {"messages", seen}},
                     at(ms), at(ms + 1), Result::ok,         false};
  };
  const History history = {
      {1, 0, {{"type", "broadcast"}, {"message", 0}}, {{"type", "broadcast_ok"}}, at(0), at(10), Result::ok, false},
      read(20, Json::array()),
      read(50, Json::array()),
      read(60, Json::array({0}))};
  const tools::OperationStats stats = tools::stats_of(history);
  CHECK(stats.visibility.count == 1);
  CHECK(stats.visibility.max == core::Duration::ms(40));
}

TEST_CASE("a message between nodes with a key too many is reported, and not delivered a second time") {
  tools::TestPlan plan;
  plan.workload = "echo", plan.node_names = {"n0", "n1"};
  tools::MaelstromClients clients{
      plan, 1, [](const std::string&, const tools::History&) { return std::vector<tools::Contradiction>{}; }};
  sim::Outside::Output out;
  clients.on_line({}, 0, R"({"src": "n0", "dest": "n1", "body": {"type": "x"}, "more": 1})", out);
  CHECK(out.lines.empty());
  CHECK(clients.end({}).at(0).rule == "extra-key");
}
