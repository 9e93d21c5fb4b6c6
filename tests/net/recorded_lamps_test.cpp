// The lamps of a node: commands and reports are recorded and replayed.
#include <catch2/catch.hpp>
#include <variant>

#include "core/apps/city/events.hpp"
#include "core/apps/city/lamp.hpp"
#include "net/record/replay.hpp"
#include "tests/net/recorded_group.hpp"
#include "tests/net/recorded_node.hpp"
#include "tests/support/folder.hpp"

namespace {

using core::Colour;
using core::Duration;
using core::Instant;
using core::LampCommand;
using core::LampName;

constexpr std::uint32_t kApproaches = 2;

// One intersection with short phases.
core::CityPlan quick_city() {
  core::CityPlan city;
  city.lights.intersections = 1;
  city.lights.approaches = kApproaches;
  city.lights.green = Duration::ms(40), city.lights.yellow = Duration::ms(20);
  city.lights.all_red = Duration::ms(10), city.lights.min_green = Duration::ms(20);
  return city;
}

// The lamps of a member, with a given clock.
struct Lamps {
  std::vector<core::Lamp> all;
  std::vector<core::LampReport> reports;  // not yet handed over
  std::size_t greens = 0;

  explicit Lamps(std::uint64_t boot) {
    for (std::uint32_t approach = 0; approach < kApproaches; ++approach) all.emplace_back(LampName{0, approach}, boot);
  }
  void obey(Instant now, const LampCommand& order) {
    core::Lamp& lamp = all[order.lamp.approach];
    if (lamp.apply(now, order) && lamp.colour() == Colour::green) ++greens;
    reports.push_back(lamp.report(now));
  }
  void wake(Instant now) {
    for (core::Lamp& lamp : all)
      if (lamp.on_timer(now) && lamp.colour() == Colour::red) reports.push_back(lamp.report(now));
  }
};

// Changes to the recording of a group of one.
struct Change {
  std::size_t nth_green = 0;       // number of the changed command to be green, from 1
  void (*how)(LampCommand&) = {};  // null: it is left out
  Duration report_ahead = {};      // added to the clocks in all recorded reports
};

// Records half a second of it.
std::string record_crossing(const std::filesystem::path& folder, const Change& change = {}) {
  net::InitialState initial_state{.group = "demo", .config = tests::quick_group(core::Storage::memory), .self = 0};
  initial_state.config.members.resize(1);
  initial_state.config.apps.of<core::CityPlan>() = quick_city();
  core::seal(initial_state.config);
  tests::RecordedNode one(folder, initial_state);
  Instant now{1'000'000'000};
  Lamps lamps(7);
  std::size_t greens = 0;
  const auto keep = [&](const core::Effects& out, const core::Effect& effect) {
    if (effect.kind != core::Effect::Kind::command) return true;
    LampCommand order = *core::value_in<LampCommand>(out.commands()[effect.index].bytes);
    lamps.obey(now, order);
    const bool changed = order.action == LampCommand::Action::green && ++greens == change.nth_green;
    if (changed && change.how != nullptr) change.how(order);
    if (!changed || change.how != nullptr) one.recording().on_command({core::bytes_of(order)});
    return false;
  };
  const auto turn = [&](const net::Input& input) {
    net::Input written = input;
    if (auto* device = std::get_if<net::DeviceReport>(&written)) {
      core::LampReport report = net::as_lamp(*device);
      report.clock = report.clock + change.report_ahead;
      device->bytes = core::bytes_of(report);
    }
    one.turn(now, input, written, keep);
  };
  turn(net::Start{});
  for (; now < Instant{1'500'000'000}; now = now + Duration::ms(5)) {
    lamps.wake(now);
    const std::vector<core::LampReport> reports = std::exchange(lamps.reports, {});
    for (const core::LampReport& report : reports) turn(net::DeviceReport{core::bytes_of(report)});
    turn(net::TimerFired{});
  }
  REQUIRE(lamps.greens >= 4);
  return one.recording().path().string();
}

net::ReplayResult replay_file(const std::string& file) {
  net::RecordingReader recorded(file);
  return net::replay(recorded);
}

}  // namespace

TEST_CASE("commands to lamps are replayed without a difference, and a changed one is found") {
  const tests::Folder folder("recorded_lamps");
  const net::ReplayResult whole = replay_file(record_crossing(folder.path));
  CHECK(!whole.difference);
  CHECK(whole.ending == net::Ending::whole);

  void (*how)(LampCommand&) = GENERATE(
      as<void (*)(LampCommand&)>{}, [](LampCommand& order) { order.until.ns += 1; },
      [](LampCommand& order) { order.number += 1; }, [](LampCommand& order) { order.boot += 1; },
      [](LampCommand& order) { order.green.ns += 1; }, [](LampCommand& order) { order.min_green.ns += 1; },
      [](LampCommand& order) { order.yellow.ns += 1; }, [](LampCommand& order) { order.lamp.approach ^= 1; });
  const net::ReplayResult changed = replay_file(record_crossing(folder.path, {.nth_green = 3, .how = how}));
  REQUIRE(changed.difference);
  CHECK(changed.difference->now == "the command to the lamp 0 at intersection 1 to be green");
  CHECK(changed.difference->then == "a command to a lamp to be green");
  CHECK(changed.difference->output == changed.outputs + 1);
  CHECK(changed.outputs < whole.outputs);
}

TEST_CASE("a missing command and a changed report are noticed") {
  const tests::Folder folder("recorded_lamps");
  const net::ReplayResult missing = replay_file(record_crossing(folder.path, {.nth_green = 2, .how = nullptr}));
  REQUIRE(missing.difference);
  CHECK(missing.difference->now == "the command to the lamp 1 at intersection 1 to be green");
  const net::ReplayResult ahead = replay_file(record_crossing(folder.path, {.report_ahead = Duration::ms(1)}));
  REQUIRE(ahead.difference);
  CHECK(ahead.difference->input_text.starts_with("the report of the lamp"));
}

// Three members in real time; two of them have the lamps of the intersection.
TEST_CASE("engines send commands to their lamps and get reports") {
  struct TestTransport final : net::DeviceTransport {
    Lamps lamps{9};
    void send(const core::DeviceCommand& order) override { lamps.obey(net::machine_time(), net::as_lamp(order)); }
  };
  std::vector<TestTransport> transports(3);
  tests::RecordedGroup group(core::Storage::memory, net::RecordingWriter::kLimit, net::RecordingFile::kBlock,
                             {quick_city(), {&transports[0], &transports[1], &transports[2]}});
  group.until([&] {
    for (std::size_t i = 0; i < transports.size(); ++i) {
      transports[i].lamps.wake(net::machine_time());
      for (const core::LampReport& report : std::exchange(transports[i].lamps.reports, {}))
        group.processes[i].engine->step(net::DeviceReport{core::bytes_of(report)});
    }
    return transports[0].lamps.greens >= 3 && transports[1].lamps.greens >= 3;
  });
  CHECK(transports[2].lamps.greens == 0);
  for (const std::string& file : group.recordings()) CHECK(!replay_file(file).difference);
}
