// What a gateway accepts from clients and sends to them.
#include <catch2/catch.hpp>

#include "tests/net/gateway_fixture.hpp"

using namespace tests;

TEST_CASE("a crash is acknowledged when the group has committed it, not before") {
  GatewayFixture fixture;
  const auto car = fixture.connect();
  fixture.say(car, "car7", "Car", "register");
  fixture.say(car, "car7", "Car", "report_crash", kPlace);
  fixture.now = fixture.now + Duration::s(5);
  fixture.gateway.on_timer(fixture.now);
  CHECK(statuses(car) == Words{"ack_register"});
  fixture.pass(Duration::s(1));
  REQUIRE(statuses(car) == Words{"ack_register", "ack_crash"});
  CHECK(car->heard[1] == Json::parse(R"({"server_id":"1","status":"ack_crash","payload":{"client_id":"car7",
      "client_type":"Car","LocalServer_CrashCount":1,"latitude":48.775,"longitude":9.18}})"));
  REQUIRE(fixture.group.city.crashes().size() == 1);
  CHECK(fixture.group.city.crashes().begin()->second.at == core::GeoPoint{48'775'000, 9'180'000});
}

TEST_CASE("a repeated report with the same number is acknowledged, and is not a new crash") {
  GatewayFixture fixture;
  const auto car = fixture.connect();
  Json report = kPlace;
  report["number"] = 1;
  fixture.say(car, "car7", "Car", "report_crash", report);
  fixture.pass(Duration::s(1));
  fixture.say(car, "car7", "Car", "report_crash", report);
  fixture.pass(Duration::s(1));
  CHECK(statuses(car) == Words{"ack_crash", "ack_crash"});
  CHECK(fixture.group.city.crashes().size() == 1);
}

TEST_CASE("all clients that a crash concerns are notified, and each step is an event with its cause") {
  CallFixture fixture;
  CHECK(statuses(fixture.ambulance) == Words{"ack_register", "ack_available", "dispatch_ambulance"});
  CHECK(fixture.ambulance->heard[2]["payload"] == Json::parse(R"({"ambulance_id":"amb1","car_id":"car7",
      "crash_location":{"latitude":48.775,"longitude":9.18},"hospital_id":"hos1"})"));
  CHECK(statuses(fixture.hospital) == Words{"ack_register", "ack_occupancy_update", "assign_patient_to_hospital"});
  CHECK(statuses(fixture.car) == Words{"ack_register", "ack_crash", "help_coming", "help_coming"});

  fixture.say(fixture.ambulance, "amb1", "Ambulance", "on_duty");
  fixture.say(fixture.ambulance, "amb1", "Ambulance", "arrived_at_scene", {{"call_id", "car7"}});
  REQUIRE(fixture.group.open.size() == 1);
  CHECK(fixture.group.open.front().second.depends_on == std::vector{fixture.group.city.crash(fixture.crash)->cause});
  fixture.pass(Duration::s(1));
  CHECK(statuses(fixture.ambulance).back() == "ack_arrived_at_scene");
  CHECK(statuses(fixture.ambulance)[4] == "assign_patient_to_hospital");
  fixture.say(fixture.ambulance, "amb1", "Ambulance", "transporting_patient");
  fixture.say(fixture.ambulance, "amb1", "Ambulance", "at_hospital");
  REQUIRE(fixture.group.open.size() == 2);
  CHECK(fixture.group.open[1].second.depends_on == std::vector{fixture.group.open[0].first});
  fixture.pass(Duration::s(1));
  CHECK(statuses(fixture.hospital).back() == "ack_at_hospital");
  CHECK(fixture.hospital->heard.back()["payload"]["car_id"] == "car7");
  CHECK(fixture.group.city.hospitals().at("hos1").beds_free() == 1);
  fixture.say(fixture.ambulance, "amb1", "Ambulance", "available");
  fixture.pass(Duration::s(1));
  CHECK(statuses(fixture.ambulance).back() == "ack_available");
  CHECK(fixture.group.city.completed() == 1);
  CHECK(fixture.group.city.ambulances().at("amb1").free());
}

TEST_CASE("messages to one client are sent one at a time, and each is short") {
  CallFixture fixture;
  std::size_t before = 0;
  fixture.say(fixture.ambulance, "amb1", "Ambulance", "on_duty");
  fixture.say(fixture.ambulance, "amb1", "Ambulance", "arrived_at_scene");
  fixture.decide();
  before = fixture.ambulance->heard.size();
  for (int i = 0; i < 100; ++i) {
    fixture.now = fixture.now + Duration::ms(59);
    const std::size_t known = fixture.ambulance->heard.size();
    fixture.gateway.on_timer(fixture.now);
    CHECK(fixture.ambulance->heard.size() <= known + 1);
    if (i == 0) CHECK(fixture.ambulance->heard.size() == known);
  }
  CHECK(fixture.ambulance->heard.size() == before + 2);
  net::PacedWriter line(fixture.car);
  line.send(std::string(5'000, 'x'));
  CHECK(line.on_timer(fixture.now) == core::Instant::never());
}

TEST_CASE("a reconnected ambulance gets its call again, and skipped steps are submitted first") {
  CallFixture fixture;
  fixture.ambulance.reset();
  const auto again = fixture.connect();
  fixture.say(again, "amb1", "Ambulance", "register");
  fixture.pass(Duration::s(1));
  CHECK(statuses(again) == Words{"ack_register", "dispatch_ambulance"});
  fixture.say(again, "amb1", "Ambulance", "at_hospital");
  fixture.pass(Duration::s(1));
  CHECK(fixture.group.city.crash(fixture.crash)->step == DispatchStep::at_hospital);
  CHECK(statuses(again).back() == "ack_at_hospital");
}

TEST_CASE("an ambulance that reports itself free during a call gets the call again, until it has the patient") {
  CallFixture fixture;
  fixture.say(fixture.ambulance, "amb1", "Ambulance", "available");
  fixture.pass(Duration::s(1));
  CHECK(statuses(fixture.ambulance) ==
        Words{"ack_register", "ack_available", "dispatch_ambulance", "ack_available", "dispatch_ambulance"});
  fixture.say(fixture.ambulance, "amb1", "Ambulance", "transporting_patient");
  fixture.say(fixture.ambulance, "amb1", "Ambulance", "available");
  fixture.pass(Duration::s(1));
  CHECK(fixture.group.city.completed() == 1);
}

TEST_CASE("an ambulance whose step was rejected gets its call again") {
  CallFixture fixture;
  fixture.say(fixture.ambulance, "amb1", "Ambulance", "arrived_at_scene");
  fixture.group.settled = fixture.group.last;
  fixture.group.open.clear();
  fixture.pass(Duration::s(1));
  CHECK(statuses(fixture.ambulance).back() == "dispatch_ambulance");
  fixture.say(fixture.ambulance, "amb1", "Ambulance", "arrived_at_scene");
  fixture.pass(Duration::s(1));
  CHECK(fixture.group.city.crash(fixture.crash)->step == DispatchStep::arrived);
}

TEST_CASE("an idle ambulance is available after it reconnects") {
  GatewayFixture fixture;
  auto first = fixture.connect();
  fixture.say(first, "amb1", "Ambulance", "register");
  fixture.say(first, "amb1", "Ambulance", "available");
  fixture.pass(Duration::s(1));
  const auto session = fixture.group.city.ambulances().at("amb1").session;
  first.reset();
  fixture.pass(Duration::s(12));
  CHECK_FALSE(fixture.group.city.ambulances().at("amb1").here());
  const auto again = fixture.connect();
  fixture.say(again, "amb1", "Ambulance", "register");
  fixture.pass(Duration::s(1));
  CHECK(fixture.group.city.ambulances().at("amb1").free());
  CHECK(fixture.group.city.ambulances().at("amb1").session > session);
}

TEST_CASE("an older connection of a client never replaces the newer one") {
  GatewayFixture fixture;
  auto old = fixture.connect();
  const auto fresh = fixture.connect();
  fixture.say(old, "amb1", "Ambulance", "register");
  fixture.say(fresh, "amb1", "Ambulance", "register");
  fixture.say(fresh, "amb1", "Ambulance", "available");
  CHECK_FALSE(old->up);
  fixture.say(old, "amb1", "Ambulance", "on_duty");
  old.reset();
  fixture.pass(Duration::s(25));
  CHECK(fixture.gateway.clients() == 1);
  CHECK(fixture.group.city.ambulances().at("amb1").free());
}

TEST_CASE("a client that is silent for 30 s is disconnected, and given up later; heartbeats keep it connected") {
  GatewayFixture fixture;
  const auto ambulance = fixture.connect(), hospital = fixture.connect();
  fixture.say(ambulance, "amb1", "Ambulance", "register");
  fixture.say(hospital, "hos1", "Hospital", "register");
  for (int i = 0; i < 3; ++i) {
    fixture.pass(Duration::s(15));
    fixture.say(hospital, "hos1", "Hospital", "heartbeat");
  }
  CHECK_FALSE(ambulance->up);
  CHECK(hospital->up);
  CHECK(fixture.gateway.clients() == 1);
  CHECK_FALSE(fixture.group.city.ambulances().at("amb1").here());
  CHECK(fixture.group.city.hospitals().at("hos1").here());
}

TEST_CASE("a connected unit that was given up, or registered at another server, is registered again") {
  GatewayFixture fixture;
  const auto ambulance = fixture.connect();
  fixture.say(ambulance, "amb1", "Ambulance", "register");
  fixture.say(ambulance, "amb1", "Ambulance", "available");
  fixture.pass(Duration::s(1));
  const auto& unit = fixture.group.city.ambulances().at("amb1");
  fixture.lead(core::event_of(core::UnitGone{"amb1", core::UnitKind::ambulance, unit.session}));
  CHECK_FALSE(unit.here());
  fixture.pass(Duration::s(1));
  CHECK(unit.free());
  fixture.lead(core::event_of(core::UnitReport{"amb1", core::UnitKind::ambulance, 1, unit.session + 1, 1, {}}));
  fixture.pass(Duration::s(5));
  CHECK(unit.server == 1);
  fixture.say(ambulance, "amb1", "Ambulance", "heartbeat");
  fixture.pass(Duration::s(1));
  CHECK(unit.server == 0);
}

TEST_CASE("events that the node cannot accept now, or that are rejected, are submitted again") {
  GatewayFixture fixture;
  const auto car = fixture.connect();
  fixture.group.full = true;
  fixture.say(car, "car7", "Car", "report_crash", kPlace);
  fixture.pass(Duration::s(1));
  CHECK(car->heard.empty());
  fixture.group.full = false;
  fixture.pass(Duration::ms(300));
  CHECK(statuses(car) == Words{"ack_crash"});

  fixture.say(car, "car7", "Car", "report_crash", kPlace);
  fixture.group.turned_down = fixture.group.open.front().first;
  fixture.group.settled = fixture.group.turned_down.number;
  fixture.group.open.clear();
  fixture.gateway.on_timer(fixture.now);
  CHECK(fixture.group.open.size() == 1);
  fixture.pass(Duration::s(1));
  CHECK(car->heard.size() == 2);
  CHECK(fixture.group.city.crashes().size() == 2);
}

TEST_CASE("an unchanged number of beds is not submitted again, a changed one is") {
  CallFixture fixture;
  fixture.say(fixture.hospital, "hos1", "Hospital", "occupancy_update", {{"current_occupancy", 2}});
  CHECK(fixture.group.open.empty());
  fixture.say(fixture.hospital, "hos1", "Hospital", "occupancy_update", {{"current_occupancy", 5}});
  fixture.pass(Duration::s(1));
  CHECK(fixture.group.city.hospitals().at("hos1").beds == 5);
  CHECK(fixture.hospital->heard.back()["payload"]["current_occupancy"] == 5);
}

TEST_CASE("invalid lines are logged, other lines are left to others, and without a group clients are disconnected") {
  GatewayFixture fixture;
  const auto line = fixture.connect();
  CHECK_FALSE(fixture.gateway.on_line(fixture.now, R"({"type":"STATUS"})", line));
  CHECK(fixture.say(line, "car7", "Tram", "register"));
  CHECK(fixture.say(line, "car7", "Car", "available"));
  CHECK(fixture.say(line, "car7", "Car", "report_crash", {{"latitude", 91}, {"longitude", 0}}));
  CHECK(fixture.say(line, "car7", "Car", "report_crash", {{"latitude", 1}}));
  CHECK(fixture.complaints.size() == 4);
  CHECK(line->heard.empty());
  CHECK(fixture.gateway.clients() == 0);
  fixture.group.taking_part = false;
  CHECK(fixture.say(line, "car7", "Car", "register"));
  CHECK_FALSE(line->up);
}

TEST_CASE("a bed that an original hospital takes off its count is not taken off again") {
  tests::CallFixture fixture;
  const auto free_after = [&](const tests::LinePtr& line, int count) {
    fixture.say(line, "hos1", "Hospital", "occupancy_update", {{"current_occupancy", count}});
    fixture.pass(core::Duration::s(1));
    return fixture.group.city.hospitals().at("hos1").beds_free();
  };
  SECTION("when the patient arrives") {
    CHECK(free_after(fixture.hospital, 1) == 1);
    fixture.say(fixture.ambulance, "amb1", "Ambulance", "at_hospital", {{"call_id", "car7"}, {"hospital_id", "hos1"}});
    CHECK(free_after(fixture.hospital, 1) == 1);
    CHECK(fixture.group.city.hospitals().at("hos1").admitted == 1);
    CHECK(free_after(fixture.hospital, 4) == 4);
  }
  SECTION("when it connects again: it is told of the patient only if its count lacks that one") {
    const int count = GENERATE(1, 2);
    const auto line = fixture.connect();
    fixture.say(line, "hos1", "Hospital", "register");
    CHECK(free_after(line, count) == 1);
    CHECK(std::ranges::count(tests::statuses(line), "assign_patient_to_hospital") == count - 1);
    CHECK(free_after(line, 1) == 1);
  }
}
