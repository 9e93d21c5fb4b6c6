#include "sim/run/record/recorder.hpp"

#include <catch2/catch.hpp>

#include "tests/sim/world_support.hpp"

TEST_CASE("messages are read only while a fault waits for them") {
  sim::Scenario scenario = world_test::scenario_of(3, core::Duration::s(1));
  for (const std::uint64_t nth : {1U, 3U}) {
    sim::Fault& fault = scenario.faults.emplace_back();
    fault.trigger = sim::When{.kind = core::Kind::send, .nth = nth, .plus = {}, .type = "HEARTBEAT"};
  }
  const sim::Timeline timeline;
  sim::Recorder recorder{scenario, timeline, {}};
  const core::Record heartbeat{.kind = core::Kind::send, .type = core::MessageType::heartbeat, .node = 0, .peer = 1};
  CHECK(recorder.take_unread({.kind = core::Kind::send, .type = core::MessageType::probe, .node = 0, .peer = 1}));

  for (int sent = 0; sent < 3; ++sent) {
    REQUIRE_FALSE(recorder.take_unread(heartbeat));
    recorder.on(heartbeat);
  }
  CHECK(recorder.take_triggered().fault == 0);
  CHECK(recorder.take_triggered().fault == 1);
  CHECK_FALSE(recorder.has_triggered());
  CHECK(recorder.take_unread(heartbeat));
}
