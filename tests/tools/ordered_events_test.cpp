// The workloads `total-order` and `causal-order`: histories that are right, and one that is wrong for each rule.
#include "sim/programs/clients/ordered_events.hpp"

#include <catch2/catch.hpp>

#include "tests/sim/records.hpp"

using records::Duration;
using records::HandMadeRun;
using Names = std::set<std::string>;
using tools::Json;
using tools::Operation;

namespace {

constexpr core::Member n1 = 0, n2 = 1, n3 = 2;

sim::Scenario three_programs(const char* test) {
  sim::Scenario scenario = records::group_of(3);
  scenario.expect.tolerated.clear();
  scenario.test.emplace().test = test;
  scenario.expect.delivered_all = true;
  return scenario;
}

// What clients and nodes do, at second 1. Everything that follows from it goes to the judge.
class OrderTest {
 public:
  explicit OrderTest(const char* test = "total-order") : log_{three_programs(test)} { log_.start_all().at_s(1); }

  // The next event of a client, at the node with the client's number.
  std::string submit(std::uint32_t client, const Json& causes = Json::array()) {
    Operation& made = operations_.emplace_back();
    made.client = client, made.node = static_cast<core::Member>(client - 1), made.msg_id = ++count_[client];
    made.request = {{"type", "submit"}, {"event", made.name()}, {"depends_on", causes}};
    tools::OrderedEvents::Facts facts;
    events_.on_request(made, facts);
    judge(facts);
    return made.name();
  }
  void answer(const std::string& event, Operation::Result result) {
    for (Operation& operation : operations_) {
      if (operation.name() != event) continue;
      operation.result = result;
      operation.answer = {{"type", "error"}, {"code", 11}};
      tools::OrderedEvents::Facts facts;
      events_.on_result(operation, facts);
      judge(facts);
    }
  }
  void acknowledge(const std::string& event) { answer(event, Operation::Result::ok); }
  // Returns what is wrong with the message.
  std::string deliver(core::Member node, const std::string& event, core::Seq seq) {
    tools::OrderedEvents::Facts facts;
    std::string problem = events_.on_delivery(node, {seq, event}, facts);
    judge(facts);
    return problem;
  }
  void deliver_everywhere(const std::vector<std::string>& events) {
    for (const core::Member node : {n1, n2, n3})
      for (std::size_t i = 0; i < events.size(); ++i) CHECK(deliver(node, events[i], i + 1).empty());
  }
  void restart(core::Member node) {
    log_.crash(node).restart(node);
    events_.on_start(node);
  }

  // The invariants that are violated, and "delivered" if a node lacks an acknowledged event, at second 20.
  Names broken() {
    const sim::Judgement judgement = log_.end_s(20);
    Names names = records::names_of(judgement.violations);
    for (const sim::Expectation& expectation : judgement.expectations)
      if (expectation.name == "delivered" && expectation.reason == sim::Reason::undelivered) names.insert("delivered");
    return names;
  }

 private:
  void judge(tools::OrderedEvents::Facts& facts) {
    for (sim::Outside::Fact& fact : facts) {
      fact.record.event = fact.event.get();
      fact.record.more = &fact.more;
      log_.put(fact.record.kind, fact.record.node, fact.record);
    }
  }

  HandMadeRun log_;
  tools::OrderedEvents events_{3};
  std::vector<Operation> operations_;
  std::map<std::uint32_t, std::uint64_t> count_;
};

}  // namespace

TEST_CASE("total-order: equal deliveries are right, whether the answer comes before them or after") {
  OrderTest test;
  const std::string a = test.submit(1), b = test.submit(2, {a});
  test.acknowledge(a);
  test.deliver_everywhere({a, b});
  test.acknowledge(b);
  CHECK(test.broken().empty());
}

TEST_CASE("total-order: each invariant finds what breaks it") {
  OrderTest test;
  const std::string a = test.submit(1), b = test.submit(2);
  SECTION("prefix_agreement: two events have one number") {
    test.deliver(n1, a, 1);
    test.deliver(n2, b, 1);
    CHECK(test.broken() == Names{"prefix_agreement"});
  }
  SECTION("no_gap: a number is left out") {
    test.deliver(n1, a, 1);
    test.deliver(n1, b, 3);
    CHECK(test.broken() == Names{"no_gap"});
  }
  SECTION("integrity: an event is delivered twice") {
    test.deliver(n1, a, 1);
    test.deliver(n1, a, 2);
    CHECK(test.broken() == Names{"integrity"});
  }
  SECTION("integrity: an event is delivered though its client was told that it has failed") {
    test.answer(a, Operation::Result::failed);
    test.deliver(n1, a, 1);
    CHECK(test.broken() == Names{"integrity"});
  }
  SECTION("fifo: of a client, not of a node") {
    const std::string later = test.submit(1);
    test.deliver(n1, later, 1);
    test.deliver(n1, b, 2);
    test.deliver(n1, a, 3);
    CHECK(test.broken() == Names{"fifo"});
  }
  SECTION("causal: an event is delivered before one that it depends on") {
    const std::string c = test.submit(3, {a});
    test.deliver(n1, c, 1);
    test.deliver(n1, a, 2);
    CHECK(test.broken() == Names{"causal"});
  }
  SECTION("durability: an acknowledged event is never delivered") {
    test.acknowledge(a);
    CHECK(test.broken() == Names{"durability"});
  }
  SECTION("delivered: a node lacks an acknowledged event, and need not have the others") {
    test.acknowledge(a);
    test.deliver(n1, a, 1);
    test.deliver(n2, a, 1);
    test.deliver(n2, b, 2);
    CHECK(test.broken() == Names{"delivered"});
  }
}

TEST_CASE("total-order: after a restart, a node begins again or goes on") {
  OrderTest test;
  const std::string a = test.submit(1), b = test.submit(2), c = test.submit(3, {a});
  test.acknowledge(a);
  test.deliver_everywhere({a, b});
  test.restart(n3);
  SECTION("again from 1") {
    test.deliver(n3, a, 1);
    test.deliver(n3, b, 2);
    test.deliver(n3, c, 3);
    CHECK(test.broken().empty());
  }
  SECTION("after the last one") {
    test.deliver(n3, c, 3);
    CHECK(test.broken().empty());
  }
  SECTION("with the last one again") {
    test.deliver(n3, b, 2);
    test.deliver(n3, c, 3);
    CHECK(test.broken().empty());
  }
  SECTION("but it leaves out none") {
    test.deliver(n1, c, 3);
    test.deliver(n3, test.submit(1), 4);
    CHECK(test.broken().contains("no_gap"));
  }
}

TEST_CASE("total-order: the judge refuses what is no delivery, and says what one is") {
  OrderTest test;
  const std::string a = test.submit(1);
  CHECK(test.deliver(n1, "x", 1) == R"(delivered "x", which no client had submitted)");
  const auto problem_of = [](const Json& event, const Json& seq) {
    const Json body = {{"type", "deliver"}, {"event", event}, {"seq", seq}};
    return tools::delivery_problem(Json::parse(body.dump()));
  };
  for (const Json& seq : {Json(0), Json(-1), Json(1.5), Json("1"), Json()})
    CHECK(problem_of(a, seq).find(R"("seq": 7)") != std::string::npos);
  CHECK(problem_of(Json(), 1).find(R"("seq": 7)") != std::string::npos);
  CHECK(problem_of(a, 1).empty());
  test.acknowledge(a);
  CHECK(test.broken() == Names{"durability"});  // it was never delivered
}

TEST_CASE("causal-order: the orders may differ, but each node has each event once, after its causes") {
  OrderTest test{"causal-order"};
  const std::string a = test.submit(1), b = test.submit(2), c = test.submit(1, {b});
  test.acknowledge(a);
  test.deliver(n1, a, 1);
  test.deliver(n1, b, 2);
  test.deliver(n2, b, 1);
  test.deliver(n2, a, 2);
  test.acknowledge(b);
  test.deliver(n3, b, 1);
  SECTION("also after a restart, and against the order of a client") {
    test.restart(n3);
    test.deliver(n3, c, 2);
    test.deliver(n3, a, 3);
    CHECK(test.broken().empty());
  }
  SECTION("integrity: an event is delivered twice, with a restart between") {
    test.deliver(n3, a, 2);
    test.restart(n3);
    test.deliver(n3, b, 3);
    CHECK(test.broken() == Names{"integrity"});
  }
  SECTION("causal: an event is delivered before one that it depends on") {
    test.deliver(n3, test.submit(3, {a}), 2);
    test.deliver(n3, a, 3);
    CHECK(test.broken() == Names{"causal"});
  }
  SECTION("durability: an acknowledged event is never delivered") {
    test.deliver(n3, a, 2);
    test.acknowledge(c);
    CHECK(test.broken() == Names{"durability"});
  }
  SECTION("delivered: a node lacks an acknowledged event") {
    CHECK(test.broken() == Names{"delivered"});
  }
}
