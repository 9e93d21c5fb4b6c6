// The events of the live page: what is sent, and what a listener gets that reconnects.
#include <catch2/catch.hpp>

#include "core/apps/city/facts.hpp"
#include "net/status/event_stream.hpp"

namespace {

using core::Kind;

struct Fed {
  core::Config config, named;
  bool replays = false;
  tools::EventStream stream{77};
  core::Instant now = core::Instant{} + core::Duration::s(100);

  Fed() {
    for (const char* name : {"n1", "n2", "n3"}) config.members.push_back({.name = name, .id = {}});
    named = config;
  }
  void on(const core::Record& record) { stream.on(config, named, record, replays); }
  void role(core::Epoch epoch) {
    on({.at = {5}, .kind = Kind::role, .role = core::Role::leader, .node = 0, .epoch = epoch});
  }
  void deliver(core::Seq seq) {
    const core::Event event{
        .id = core::EventId::of(1, seq), .depends_on = {}, .type = "message", .payload = "", .rejects = {}};
    core::Record fact{.kind = Kind::deliver, .node = 0, .epoch = 1, .seq = seq};
    fact.id = event.id, fact.event = &event;
    on(fact);
  }
  void dispatch(int crash) {
    core::Details details;
    details = core::details_of(
        core::DispatchFact{.crash = "car/" + std::to_string(crash), .step = core::DispatchStep::queued});
    on({.kind = Kind::dispatch, .node = 0, .more = &details});
  }
  std::string take() { return stream.flush(config, named, now); }
};

std::size_t count(const std::string& text, const std::string& part) {
  std::size_t found = 0;
  for (std::size_t i = text.find(part); i != std::string::npos; i = text.find(part, i + 1)) ++found;
  return found;
}

TEST_CASE("event stream: a rare record is sent once, with the fields of traces and an id", "[event_stream]") {
  Fed fed;
  fed.role(3);
  CHECK(fed.take() ==
        "id: 77-1\nevent: record\ndata: "
        "{\"kind\":\"role\",\"at\":5,\"node\":\"n1\",\"role\":\"leader\",\"epoch\":3}\n\n");
  CHECK(fed.take().empty());
}

TEST_CASE("event stream: deliveries are summarised, at most once a second", "[event_stream]") {
  Fed fed;
  for (core::Seq seq = 1; seq <= 500; ++seq) fed.deliver(seq);
  const std::string told = fed.take();
  CHECK_THAT(told, Catch::Contains("\"kind\":\"deliver\"") && Catch::Contains("\"seq\":500") &&
                       Catch::Contains("\"event\":\"n2:500\"") && Catch::Contains("\"count\":500}"));
  CHECK(count(told, "event: record") == 1);
  fed.deliver(501);
  CHECK(fed.take().empty());
  fed.now = fed.now + core::Duration::s(1);
  CHECK_THAT(fed.take(), Catch::Contains("\"seq\":501") && Catch::Contains("\"count\":1}"));
}

TEST_CASE("event stream: a replay is counted apart, and tells no old step of dispatch again", "[event_stream]") {
  Fed fed;
  fed.replays = true;
  for (core::Seq seq = 1; seq <= 300; ++seq) fed.deliver(seq);
  fed.dispatch(1);
  fed.replays = false;
  fed.deliver(301);
  const std::string told = fed.take();
  CHECK_THAT(told, Catch::Contains("\"count\":300,\"replay\":true}") && Catch::Contains("\"count\":1}"));
  CHECK(count(told, "event: record") == 2);
}

TEST_CASE("event stream: a member with another name than its place has both", "[event_stream]") {
  Fed fed;
  fed.named.members[2].name = "fresh";
  fed.on({.kind = Kind::leader, .node = 0, .peer = 2, .epoch = 4});
  CHECK_THAT(fed.take(), Catch::Contains(R"("node":"n1","leader":"n3","epoch":4,"leader_name":"fresh"})"));
}

TEST_CASE("event stream: a listener that reconnects gets what it has missed, a new one all that is kept",
          "[event_stream]") {
  Fed fed;
  for (core::Epoch epoch = 1; epoch <= 5; ++epoch) fed.role(epoch);
  fed.take();
  CHECK(count(fed.stream.after("77-3"), "event: record") == 2);
  CHECK_THAT(fed.stream.after("77-3"), Catch::StartsWith("id: 77-4\n"));
  CHECK(fed.stream.after("77-5").empty());
  for (const char* other : {"", "76-3", "7-73", "nonsense", "77-"}) CHECK(count(fed.stream.after(other), "id: ") == 5);
  fed.role(6);  // is told to all who listen, with the next take()
  CHECK(fed.stream.after("77-5").empty());
}

TEST_CASE("event stream: excess records are counted, and old ones are dropped", "[event_stream]") {
  Fed fed;
  for (int i = 0; i < 100; ++i) fed.dispatch(i);
  const std::string told = fed.take();
  CHECK(count(told, "\"kind\":\"dispatch\"") == tools::EventStream::kMostAtOnce);
  CHECK_THAT(told, Catch::Contains("\"kind\":\"left_out\"") && Catch::Contains("\"count\":80}"));
  for (int i = 0; i < 1'000; ++i) fed.role(7), fed.take();
  CHECK(count(fed.stream.after(""), "event: record") == tools::EventStream::kKept);
}

TEST_CASE("event stream: frequent records displace no election", "[event_stream]") {
  Fed fed;
  for (core::Epoch epoch = 1; epoch <= 10; ++epoch) fed.role(epoch);
  for (int i = 0; i < 1'000; ++i) fed.dispatch(i), fed.take();
  CHECK(count(fed.stream.after(""), "\"kind\":\"role\"") == 10);
  CHECK(count(fed.stream.after(""), "event: record") == tools::EventStream::kKept);
  CHECK_THAT(fed.stream.after(""), Catch::Contains("car/999\""));
}

}  // namespace
