#include <bellwether/simulate.hpp>
#include <catch2/catch.hpp>
#include <functional>
#include <map>
#include <set>

#include "sim/scenario/decode.hpp"
#include "tests/tools/text.hpp"

using bellwether::EventSourceContext;
using bellwether::EventWithCauses;
using bellwether::make;
using bellwether::RecordedEvent;
using bellwether::RunHistory;
using bellwether::simulate;
using bellwether::Verdict;
using tests::has;

namespace {

constexpr std::int64_t kSecond = 1'000'000'000;

// Its state is the metadata of the last event, so replicas that see different metadata diverge.
struct Chat final : bellwether::Application {
  void apply(const bellwether::Event& /*event*/) override {
    last = event_metadata().id + " from " + event_metadata().origin;
    for (const std::string& cause : event_metadata().causes) last += " after " + cause;
  }
  [[nodiscard]] std::string save() const override { return last; }
  bool restore(std::string_view bytes) override {
    last = bytes;
    return true;
  }

  std::string last;
};

EventWithCauses ask_or_reply(const EventSourceContext& context) {
  if (context.history.events.empty() || context.random % 2 == 0) return {"question"};
  const std::string question = context.history.events.back().id;
  return {.type = "reply", .payload = question, .causes = {question}};
}

EventWithCauses without_causes(const EventSourceContext& context) {
  EventWithCauses event = ask_or_reply(context);
  event.causes.clear();
  return event;
}

std::string replies_follow_questions(const RunHistory& history) {
  for (const RecordedEvent& reply : history.events) {
    if (reply.type != "reply" || !reply.delivered()) continue;
    const RecordedEvent& question = history.at(reply.payload);
    if (!question.delivered() || question.seq() > reply.seq()) return reply.id + " overtakes " + question.id;
  }
  return "";
}

std::string authors_keep_their_order(const RunHistory& history) {
  std::map<std::string, std::uint64_t> last;
  for (const RecordedEvent& line : history.events) {
    if (!line.delivered()) continue;
    if (line.seq() < last[line.origin]) return line.id + " overtakes an earlier line";
    last[line.origin] = line.seq();
  }
  return "";
}

EventWithCauses after_all(const EventSourceContext& context) {
  EventWithCauses event{context.node, std::to_string(context.now_ns / kSecond)};
  for (const RecordedEvent& earlier : context.history.events) event.causes.push_back(earlier.id);
  return event;
}

const std::string kIdle = "version: 1\nduration: 15s\nnodes: 3\n";
const std::string kTwoEvents = kIdle + "workload: [{event: a, from: n1, at: 3s}, {event: b, from: n2, at: 4s}]\n";

RunHistory history_of(const std::string& yaml, const bellwether::HistoryTest::Source& source) {
  RunHistory kept;
  const auto keep = [&](const RunHistory& history) {
    kept = history;
    return "";
  };
  REQUIRE(simulate(yaml, 1, make<Chat>, {source, keep}));
  return kept;
}

}  // namespace

TEST_CASE("simulate: with causes, a reply follows its question") {
  const Verdict verdict = simulate({.runs = 5}, make<Chat>, {ask_or_reply, replies_follow_questions});
  REQUIRE(verdict);
  CHECK(verdict.notes.empty());
}

TEST_CASE("simulate: without causes, a reply overtakes its question in a shrunk run") {
  const bellwether::HistoryTest test{without_causes, replies_follow_questions};
  const Verdict verdict = simulate({.runs = 5}, make<Chat>, test);
  INFO(verdict);
  REQUIRE(verdict.failure == "property");
  const auto small = std::get<sim::Scenario>(sim::decode(verdict.shrunk, "shrunk.yaml"));
  CHECK(small.workload.empty());
  CHECK(small.events.size() == 2);
  CHECK(small.faults.size() <= 1);
  const std::string text = Catch::StringMaker<Verdict>::convert(verdict);
  for (const char* part : {"shrunk to 2 events", ":1 overtakes n", ":1 \"question\"", ":1 \"reply\""})
    CHECK(has(text, part));
  CHECK(simulate(verdict.shrunk, verdict.seed, make<Chat>, test).failure == "property");
  CHECK(simulate(verdict.scenario, verdict.seed, make<Chat>, test).detail == verdict.detail);
}

TEST_CASE("simulate: each author's lines keep their order") {
  REQUIRE(simulate({.runs = 5}, make<Chat>, {{}, authors_keep_their_order}));
}

TEST_CASE("simulate: the history says who submitted, delivered and acknowledged what, and when") {
  const RunHistory history = history_of(kTwoEvents, after_all);
  REQUIRE(history.events.size() == 2);
  const RecordedEvent& event = history.at("n2:1");
  CHECK(event.origin == "n2");
  CHECK(event.type == "n2");
  CHECK(event.payload == "4");
  CHECK(event.causes == std::vector<std::string>{"n1:1"});
  CHECK(event.submitted_ns / kSecond == 4);
  CHECK(event.acknowledged_ns > event.submitted_ns);
  CHECK_FALSE(event.rejected_ns);
  std::multiset<std::string> nodes;
  for (const RecordedEvent::Delivery& delivery : event.deliveries) {
    nodes.insert(delivery.node);
    CHECK(delivery.at_ns > event.submitted_ns);
    CHECK(delivery.seq == history.at("n1:1").seq() + 1);
  }
  CHECK(nodes == std::multiset<std::string>{"n1", "n2", "n3"});
}

TEST_CASE("simulate: a node is a new origin only after it has lost its memory") {
  const std::string restart = kTwoEvents + "faults: [{at: 2s, crash: n2, for: 500ms}]\n";
  CHECK(history_of(restart, {}).events.at(1).origin == "n2");
  const RecordedEvent event = history_of(restart + "group: {storage: volatile}", {}).events.at(1);
  CHECK(event.origin == "n2~2");
  CHECK(event.node == "n2");
}

TEST_CASE("simulate: an event whose cause is cut off is rejected") {
  const RunHistory history = history_of(kTwoEvents + "faults: [{at: 2s, isolate: n1}]", after_all);
  CHECK(history.at("n2:1").rejected_ns >= 9 * kSecond);
  CHECK_FALSE(history.at("n2:1").delivered());
  CHECK_FALSE(history.at("n2:1").acknowledged_ns);
}

TEST_CASE("simulate: an application sees id, origin and causes") {
  std::set<std::string> states;
  const auto keep = [&](const bellwether::Application& app) {
    states.insert(app.save());
    return true;
  };
  REQUIRE(simulate(kTwoEvents, 1, make<Chat>, {after_all, {}}, keep));
  CHECK(states == std::set<std::string>{"", "n1:1 from n1", "n2:1 from n2 after n1:1"});
}

TEST_CASE("simulate: an unknown id in a source or a property is named") {
  const auto source = [](const auto&) { return EventWithCauses{.type = "reply", .causes = {"n1:9"}}; };
  const Verdict cause = simulate(kTwoEvents, 1, make<Chat>, {source, {}});
  CHECK(cause.failure == "bad_cause");
  CHECK(has(cause.detail, "\"n1:9\" at n1"));
  const auto property = [](const RunHistory& history) { return history.at("n1:9").id; };
  const Verdict thrown = simulate(kTwoEvents, 1, make<Chat>, {{}, property});
  CHECK(thrown.failure == "exception");
  CHECK(has(thrown.detail, "has no event \"n1:9\""));
}

TEST_CASE("simulate: a property that saw no events is not tested") {
  CHECK_THAT(simulate(kIdle, 1, make<Chat>, {ask_or_reply, replies_follow_questions}).notes,
             Catch::VectorContains(std::string{"not tested: the property saw no delivered event"}));
}

TEST_CASE("simulate: a property does not change the run of a file") {
  const std::string path = SOURCE_DIR "/scenarios/leader-crash.yaml";
  const Verdict verdict = bellwether::simulate_file_with(path, 1, make<Chat>, {{}, authors_keep_their_order});
  REQUIRE(verdict);
  CHECK(verdict.digest == std::invoke(bellwether::simulate_file, path, 1U, make<Chat>, nullptr, nullptr).digest);
}

TEST_CASE("simulate: braces and generic lambdas mean an EventSource") {
  const auto source = [](auto random) { return bellwether::Event{.type = std::to_string(random)}; };
  CHECK(simulate(kTwoEvents, 1, make<Chat>, {}, {}));
  CHECK(simulate(kTwoEvents, 1, make<Chat>, source));
  CHECK(simulate(kTwoEvents, 1, make<Chat>, {source}));
}
