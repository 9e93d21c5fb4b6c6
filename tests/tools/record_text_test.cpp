// Sentences for records: conditions, optional parts, and several nodes at once.
#include "tools/runs/trace/record_text.hpp"

#include <catch2/catch.hpp>

#include "core/json/json.hpp"
#include "tests/tools/records.hpp"

namespace {

std::string text(const char* record) {
  return tools::record_text(core::Json::parse(record));
}

}  // namespace

TEST_CASE("the first template whose condition holds is filled in") {
  CHECK(text(R"({"kind":"role","node":"n1","role":"leader","epoch":2})") == "n1 leads epoch 2");
  CHECK(text(R"({"kind":"role","node":"n1","role":"follower","epoch":3})") == "n1 is a follower in epoch 3");
  CHECK(text(R"({"kind":"role","node":"n1","role":"follower","epoch":3,"led":2})") ==
        "n1 steps down as leader of epoch 2");
  CHECK(text(R"({"kind":"leader","node":"n1","leader":null,"epoch":3})") == "n1 knows no leader");
  CHECK(text(R"({"kind":"ack","node":"n1","event":"n1:5","seq":7})") == "n1 acknowledges n1:5 as #7");
  CHECK(text(R"({"kind":"bow","node":"n1"})") == "n1: bow");
}

TEST_CASE("a part in brackets is left out if its field has no value") {
  CHECK(text(R"({"kind":"suspect","node":"n1","peer":"n2","phi_milli":8125})") == "n1 suspects n2 (φ 8.1)");
  CHECK(text(R"({"kind":"suspect","node":"n1","peer":"n2","phi_milli":0})") == "n1 suspects n2");
  CHECK(text(R"({"kind":"submit","node":"n1","event":"n1:5","depends_on":[],"type":"x"})") == "n1 submits n1:5");
  CHECK(text(R"({"kind":"submit","node":"n1","event":"n1:5","depends_on":["n2:1","n3:4","n4:4"],"type":"x"})") ==
        "n1 submits n1:5, which depends on n2:1, n3:4 and n4:4");
}

TEST_CASE("several nodes have one sentence") {
  CHECK(text(R"({"kind":"crash","node":["n1"]})") == "n1 crashes");
  CHECK(text(R"({"kind":"crash","node":["n1","n2"]})") == "n1 and n2 crash");
  const sim::Scenario scenario = tools_test::three_nodes();
  const tools::RecordText record_text(scenario);
  core::Record restart = tools_test::record(core::Kind::restart, 0);
  restart.seq = 4;
  CHECK(record_text.sentence(restart) == "n1 restarts with its state up to #4");
  CHECK(record_text.sentence(restart, {0, 1, 2}) == "n1, n2 and n3 restart");
}

TEST_CASE("a predicate has no node, and no control characters reach a terminal") {
  const sim::Scenario scenario = tools_test::three_nodes();
  const tools::RecordText record_text(scenario);
  core::Record drop = tools_test::record(core::Kind::drop, 1);
  const core::Details reason{"a\x1b[31mb", "", {}, {}};
  drop.peer = 0;
  drop.more = &reason;
  drop.type = core::MessageType::order;
  CHECK(record_text.predicate(drop) == "does not receive ORDER from n1: a [31mb");
}
