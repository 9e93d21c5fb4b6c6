// What could have caused what: along a node's records and over messages, by the shortest way.
#include "tools/runs/explain/causal_graph.hpp"

#include <catch2/catch.hpp>

#include "tests/tools/records.hpp"

namespace {

using core::Kind;
using core::MessageType;
using tools::CausalGraph;
using tools::kNoRecord;
using tools::RecordIndex;
using tools_test::record;

constexpr core::Member n1 = 0, n2 = 1, n3 = 2;

struct Run {
  CausalGraph graph;

  RecordIndex add(Kind kind, core::Member node, std::uint64_t message = 0, MessageType type = MessageType::order) {
    core::Record made = record(kind, node);
    made.number = message;
    made.type = type;
    graph.on(made);
    return graph.size() - 1;
  }
};

using Way = std::vector<RecordIndex>;

}  // namespace

TEST_CASE("a way goes along a node and over messages, never against time") {
  Run run;
  const RecordIndex submit = run.add(Kind::submit, n1), send = run.add(Kind::send, n1, 1);
  const RecordIndex other = run.add(Kind::submit, n2), recv = run.add(Kind::recv, n2, 1);
  const RecordIndex deliver = run.add(Kind::deliver, n2);
  CHECK(run.graph.path(submit, deliver) == Way{submit, send, recv, deliver});
  CHECK(run.graph.path(other, deliver) == Way{other, recv, deliver});
  CHECK(run.graph.path(deliver, submit).empty());
  CHECK(run.graph.path(submit, other).empty());
  CHECK(run.graph.path(submit, submit) == Way{submit});
  CHECK(run.graph.path(kNoRecord, submit).empty());
  CHECK(run.graph.sent(recv) == send);
}

TEST_CASE("the shortest way has the fewest messages, then those that carry events, then the fewest records") {
  Run run;
  const RecordIndex submit = run.add(Kind::submit, n1), direct = run.add(Kind::send, n1, 1);
  run.add(Kind::send, n1, 2);
  run.add(Kind::recv, n3, 2);
  run.add(Kind::send, n3, 3);
  run.add(Kind::send, n1, 4, MessageType::heartbeat);
  const RecordIndex arrival = run.add(Kind::recv, n2, 1);
  for (int i = 0; i < 50; ++i) run.add(Kind::commit, n2);
  run.add(Kind::recv, n2, 4, MessageType::heartbeat);
  run.add(Kind::recv, n2, 3);
  const std::vector<RecordIndex> way = run.graph.path(submit, run.add(Kind::deliver, n2));
  REQUIRE(way.size() > 3);
  CHECK(Way(way.begin(), way.begin() + 3) == Way{submit, direct, arrival});
}

TEST_CASE("faults, lost messages and violations belong to no node") {
  Run run;
  const RecordIndex first = run.add(Kind::commit, n2);
  const core::Details details;
  for (const Kind kind : {Kind::fault, Kind::violation}) {
    core::Record outside = record(kind, core::kNobody);
    outside.more = &details;
    run.graph.on(outside);
  }
  const RecordIndex drop = run.add(Kind::drop, n2, 7), next = run.add(Kind::commit, n2);
  CHECK(run.graph.before(drop) == kNoRecord);
  CHECK(run.graph.before(next) == first);
  CHECK(run.graph.sent(drop) == kNoRecord);
}
