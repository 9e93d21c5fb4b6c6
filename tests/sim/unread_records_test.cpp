// Records of messages that nobody reads are only counted and hashed.
#include <catch2/catch.hpp>

#include "sim/run/world/replay.hpp"
#include "sim/scenario/decode.hpp"
#include "sim/search/random/swarm.hpp"

namespace {

struct Sink : core::RecordSink {
  explicit Sink(bool reads_messages) : reads{reads_messages} {}
  void on(const core::Record& record) override { messages += core::is_about_message(record.kind) ? 1U : 0U; }
  void on_time(core::Instant now) override { times.push_back(now); }
  [[nodiscard]] bool needs_messages() const override { return reads; }

  sim::Outcome run(const sim::Scenario& scenario) {
    core::RecordSink* const sinks[] = {this};
    return sim::replay(scenario, scenario.seed, sinks);
  }

  bool reads;
  std::uint64_t messages = 0;
  std::vector<core::Instant> times;
};

sim::Scenario idle_group(const std::string& more) {
  return std::get<sim::Scenario>(sim::decode("version: 1\nduration: 60s\nnodes: 9\n" + more, ""));
}

}  // namespace

TEST_CASE("a run is the same whether or not its messages are read") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    const sim::Scenario scenario = sim::small_swarm(seed);
    Sink reader{true};
    const sim::Outcome read = reader.run(scenario), unread = Sink{false}.run(scenario);
    CHECK(read.digest == unread.digest);
    CHECK(read.counts == unread.counts);
    CHECK(reader.messages ==
          read.count(core::Kind::send) + read.count(core::Kind::recv) + read.count(core::Kind::drop));
  }
}

TEST_CASE("expectations count the messages that were not read") {
  const std::uint64_t sent = Sink{true}.run(idle_group("")).count(core::Kind::send);
  const auto passes = [](std::uint64_t most) {
    return Sink{false}.run(idle_group("expect: {at_most: {send: " + std::to_string(most) + "}}")).judgement.passed;
  };
  CHECK(passes(sent));
  CHECK_FALSE(passes(sent - 1));
}

TEST_CASE("a sink without messages still hears the time of an idle group") {
  Sink sink{false};
  sink.run(idle_group(""));
  CHECK(sink.messages == 0);
  REQUIRE(sink.times.size() > 5);
  CHECK(sink.times.back() > core::Instant{} + core::Duration::s(45));
}
