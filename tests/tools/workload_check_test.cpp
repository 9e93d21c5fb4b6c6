#include <catch2/catch.hpp>

#include "sim/judge/operations/packed_elements.hpp"
#include "sim/programs/clients/stats.hpp"
#include "tests/tools/operations.hpp"

using namespace operations;
using Rules = std::vector<std::string>;

TEST_CASE("names of workloads and models are those of Maelstrom") {
  CHECK(tools::is_workload("txn-rw-register"));
  CHECK_FALSE(tools::is_workload("txn"));
  CHECK(tools::consistency_model("snapshot-isolation") == tools::ConsistencyModel::snapshot_isolation);
  CHECK_FALSE(tools::consistency_model("snapshot"));
  CHECK(tools::consistency_model("strict-serializable") == tools::ConsistencyModel::strict_serializable);
}

TEST_CASE("an echo has the payload of the request, whatever the order of its keys") {
  const Json request = {{"type", "echo"}, {"echo", {{"a", 1}, {"b", 2}}}};
  CHECK(broken("echo", {answered(request, {{"type", "echo_ok"}, {"echo", {{"b", 2}, {"a", 1}}}}, {0, 1})}).empty());
  CHECK(broken("echo", {answered(request, {{"type", "echo_ok"}, {"echo", 3}}, {0, 1})}) == Rules{"wrong-echo"});
}

TEST_CASE("a malformed answer is named, with what is wrong about it") {
  const auto problem = [](const std::string& workload, const Json& request, const Json& answer) {
    const History history{answered(request, answer, {0, 2310})};
    CHECK(broken(workload, history).at(0) == "malformed-answer");
    return detail(workload, history);
  };
  const Json read = {{"type", "read"}};
  CHECK(problem("broadcast", read, {{"type", "read_ok"}}) ==
        R"(n1 answered a "read" at 2.310 s with {"type":"read_ok"}: it lacks "messages")");
  CHECK_THAT(problem("broadcast", read, {{"type", "read_ok"}, {"messages", 5}}), Catch::Contains("is not a list"));
  CHECK_THAT(problem("broadcast", read, {{"type", "read"}, {"messages", {5}}}), Catch::Contains("is not \"read_ok\""));
  CHECK_THAT(problem("g-counter", read, {{"type", "read_ok"}, {"value", 5}, {"node", "n1"}}),
             Catch::Contains("\"node\" does not belong in it"));
  CHECK_THAT(problem("g-counter", read, {{"type", "error"}}), Catch::Contains("needs an integer \"code\""));
  CHECK_THAT(problem("g-counter", read, Json::array({1})), Catch::Contains("not an object"));
  CHECK_THAT(problem("pn-counter", read, {{"type", "read_ok"}, {"value", UINT64_MAX - 4}}),
             Catch::Contains("is not a signed integer of 64 bits"));
  const Json txn = {{"type", "txn"}, {"txn", {{"r", 1, nullptr}, {"append", 1, 6}}}};
  CHECK_THAT(problem("txn-list-append", txn, {{"type", "txn_ok"}, {"txn", {{"r", 1, 5}, {"append", 1, 6}}}}),
             Catch::Contains("neither a list nor null"));
  CHECK_THAT(problem("txn-list-append", txn, {{"type", "txn_ok"}, {"txn", {{"r", 2, {5}}, {"append", 1, 6}}}}),
             Catch::Contains(R"(["r",2,[5]] where ["r",1,null] was asked)"));
  const Json poll = {{"type", "poll"}, {"offsets", {{"k", 0}}}};
  CHECK_THAT(problem("kafka", poll, {{"type", "poll_ok"}, {"msgs", {{"k", {0, 5}}}}}),
             Catch::Contains("a list of [offset, message] for each key"));
  const Json too_high = Json::array({Json::array({UINT64_MAX, 5})});
  CHECK_THAT(problem("kafka", poll, {{"type", "poll_ok"}, {"msgs", {{"k", too_high}}}}),
             Catch::Contains("a list of [offset, message] for each key"));
}

TEST_CASE("null is an empty list, as programs in Go write it") {
  const Json read{{"type", "read"}}, null{{"type", "read_ok"}, {"messages", nullptr}};
  CHECK(broken("broadcast", {answered(read, null, {0, 1})}).empty());
  const Json poll{{"type", "poll"}, {"offsets", {{"0", 0}}}}, nothing{{"type", "poll_ok"}, {"msgs", {{"0", nullptr}}}};
  CHECK(broken("kafka", {answered(poll, nothing, {0, 1})}).empty());
}

TEST_CASE("a malformed answer that leaves the result open is named with the time of its request") {
  Operation echo = asked({{"type", "echo"}, {"echo", 1}}, {1200, 0});
  echo.answer = {{"type", "error"}, {"code", "x"}};
  CHECK(detail("echo", History{echo}) ==
        R"(n1 answered a "echo" that was asked at 1.200 s with {"code":"x","type":"error"}: )"
        R"(an error needs an integer "code")");
}

TEST_CASE("an id is given only once") {
  const auto id = [](const Json& value, Span span, core::Member node) {
    return answered({{"type", "generate"}}, {{"type", "generate_ok"}, {"id", value}}, span, node);
  };
  CHECK(broken("unique-ids", {id(1, {0, 1}, 0), id("1", {1, 2}, 1), id(2, {2, 3}, 0)}).empty());
  const History twice{id(1, {0, 1}, 0), id(2, {1, 2}, 1), id(1, {2, 3}, 2)};
  CHECK(detail("unique-ids", twice) == "n3 gave the id 1 at 0.003 s, though n1 had given it at 0.001 s");
  CHECK(tools::check_history("unique-ids", twice, {}).at(0).operations == std::vector<std::size_t>{0, 2});
}

TEST_CASE("many contradictions of one kind are counted, not listed") {
  const Operation same = answered({{"type", "generate"}}, {{"type", "generate_ok"}, {"id", 1}}, {0, 1});
  const auto found = tools::check_history("unique-ids", History(21, same), {});
  CHECK(found.size() == 5);
  CHECK_THAT(found.back().detail, Catch::EndsWith("(and 15 more of this kind)"));
}

TEST_CASE("final reads have every acknowledged message, and reads have none that nobody sent") {
  const auto send = [](int message) { return Json{{"type", "broadcast"}, {"message", message}}; };
  const auto messages = [](const Json& list) { return Json{{"type", "read_ok"}, {"messages", list}}; };
  const Json ok = {{"type", "broadcast_ok"}}, none = Json::array();
  const History history{answered(send(7), ok, {0, 1}), asked(send(8), {1, 0}, 1)};
  const auto with = [&](const Operation& read) {
    History all = history;
    all.push_back(read);
    return all;
  };
  CHECK(broken("broadcast", with(final_read(messages({7}), {9, 10}))).empty());
  CHECK(broken("broadcast", with(final_read(messages({8, 7, 7}), {9, 10}))).empty());
  CHECK(broken("broadcast", with(final_read(messages({7, 9}), {9, 10}))) == Rules{"unsent-message"});
  CHECK(detail("broadcast", with(final_read(messages({8}), {9, 10}, 2))) ==
        "the final read at n3 lacks message 7, which n1 acknowledged at 0.001 s");
  // An early read may lack anything. But then it is not known whether the message was kept.
  CHECK(broken("broadcast", with(answered({{"type", "read"}}, messages(none), {9, 10}))) == Rules{"not-decided"});
}

TEST_CASE("a message that was read is kept, also if nobody acknowledged it") {
  const Operation send = asked({{"type", "broadcast"}, {"message", 7}}, {1, 0});
  const auto messages = [](const Json& list) { return Json{{"type", "read_ok"}, {"messages", list}}; };
  const Operation read = answered({{"type", "read"}}, messages({7}), {2, 3}, 1);
  const Operation with = final_read(messages({7}), {9, 10}), without = final_read(messages(Json::array()), {9, 10}, 2);
  CHECK(broken("broadcast", {send, read, with}).empty());
  CHECK(detail("broadcast", {send, read, with, without}) ==
        "the final read at n3 lacks message 7, which n2 returned in a read at 0.003 s");
  // Nobody knew of it before these reads, which overlap: it may have come between them.
  CHECK(broken("broadcast", {send, with, without}).empty());
}

TEST_CASE("a set keeps its elements") {
  const Operation add = answered({{"type", "add"}, {"element", "a"}}, {{"type", "add_ok"}}, {0, 1});
  CHECK(broken("g-set", {add, final_read({{"type", "read_ok"}, {"value", {"a"}}}, {2, 3})}).empty());
  CHECK(broken("g-set", {add, final_read({{"type", "read_ok"}, {"value", Json::array()}}, {2, 3})}) ==
        Rules{"lost-add"});
}

TEST_CASE("a counter is the sum of the acknowledged adds and of some of the others") {
  Dice dice{1};
  int right = 0;
  constexpr int kHistories = 10'000;
  for (int run = 0; run < kHistories; ++run) {
    History history;
    std::vector<int> sums{0};  // all that are possible
    for (int i = dice.below(9); i > 0; --i) {
      const int delta = dice.below(9) - 4;
      const Json add = {{"type", "add"}, {"delta", delta}};
      const int result = dice.below(3);
      if (result == 0) history.push_back(refused(add, 11, {0, 1}));
      if (result == 1) history.push_back(answered(add, {{"type", "add_ok"}}, {0, 1}));
      if (result == 2) history.push_back(asked(add, {}));
      const std::size_t before = sums.size();
      for (std::size_t k = 0; k < before && result != 0; ++k) {
        if (result == 2) sums.push_back(sums[k]);
        sums[k] += delta;
      }
    }
    const int value = dice.below(15) - 7;
    history.push_back(final_read({{"type", "read_ok"}, {"value", value}}, {5, 6}));
    const bool possible = std::find(sums.begin(), sums.end(), value) != sums.end();
    right += possible ? 1 : 0;
    if (broken("pn-counter", history).empty() != possible) FAIL("run " << run);
  }
  CHECK(right > kHistories / 10);
  CHECK(right < kHistories * 9 / 10);
}

TEST_CASE("thousands of adds with unknown result are no problem for a counter") {
  History history;
  for (int i = 0; i < 5000; ++i) history.push_back(asked({{"type", "add"}, {"delta", i % 5}}, {i, 0}));
  history.push_back(final_read({{"type", "read_ok"}, {"value", 9999}}, {6000, 6001}));
  CHECK(broken("g-counter", history).empty());
  history.back().answer["value"] = 10'001;
  CHECK(detail("g-counter", history) ==
        "the final read at n1 is 10001, but the acknowledged adds make 0, and with those of unknown result the sum can "
        "be from 0 to 10000");
}

TEST_CASE("nor are thousands of large ones") {
  History history;
  for (int i = 0; i < 20'000; ++i) history.push_back(asked({{"type", "add"}, {"delta", 2 * (i % 1000)}}, {i, 0}));
  history.push_back(final_read({{"type", "read_ok"}, {"value", 9'000'000}}, {30'000, 30'001}));
  CHECK(broken("g-counter", history).empty());
  history.back().answer["value"] = 9'000'001;
  CHECK_THAT(detail("g-counter", history), Catch::EndsWith("from 0 to 19980000, with gaps"));
}

TEST_CASE("a long read of a set is kept as ranges, and judged as before") {
  constexpr auto element = [](auto add) { return 1000 + static_cast<unsigned>(add) * 37 % 101; };
  History whole;
  for (int i = 0; i < 100; ++i)
    whole.push_back(answered({{"type", "add"}, {"element", element(i)}}, {{"type", "add_ok"}}, {10 * i, 10 * i + 5}));
  whole[90].result = Operation::Result::unknown, whole[90].answer = nullptr, whole[90].end = core::Instant::never();
  const auto elements = [&](unsigned end, unsigned without) {
    Json list = Json::array();
    while (end-- > 0)
      if (end != without) list.push_back(element(end));
    return Json{{"type", "read_ok"}, {"value", list}};
  };
  whole.push_back(answered({{"type", "read"}}, elements(75, 7), {701, 702}));  // 71 to 74 are not sent yet
  whole.push_back(answered({{"type", "read"}}, elements(100, 7), {1001, 1002}));
  whole.push_back(final_read(elements(100, 90), {2000, 2001}));
  sort_by_begin(whole);
  History packed = whole;
  tools::ElementPacker packer;
  for (Operation& one : packed) packer.pack(packed, one);
  CHECK(packed[101].packed == decltype(Operation::packed){{0, 7}, {8, 100}});
  CHECK(packed[101].answer["value"].empty());
  CHECK(broken("g-set", packed) == broken("g-set", whole));
  CHECK(broken("g-set", packed).back() == "lost-add");
  CHECK(detail("g-set", packed) == detail("g-set", whole));
  CHECK(tools::stats_of(packed).visibility.max == core::Duration::ms(926));
  CHECK(tools::stats_of(packed).visibility.count == tools::stats_of(whole).visibility.count);
}
