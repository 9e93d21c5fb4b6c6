// The behaviour of cars, ambulances and hospitals, without sockets.
#include <catch2/catch.hpp>

#include "net/city/client/role.hpp"

using core::Duration;
using core::Instant;
using net::ClientBehaviour;
using net::Json;
using net::Request;

namespace {

constexpr Instant at(std::int64_t seconds) {
  return Instant{} + Duration::s(seconds);
}

std::vector<std::string> statuses(net::Role& role) {
  std::vector<std::string> said;
  for (const Request& words : role.take_requests()) said.push_back(words.status);
  return said;
}

using Said = std::vector<std::string>;

}  // namespace

TEST_CASE("a car repeats a report at each server until it is acknowledged") {
  const auto car = net::role_of("car", "car7", {});
  car->on_registered(at(0));
  car->on_key(at(1), "c");
  car->on_key(at(2), "c");
  CHECK(statuses(*car) == Said{"report_crash", "report_crash"});
  CHECK(car->waits_since() == at(1));
  car->on_message(at(3), "ack_crash", {{"number", 1U}});
  car->on_registered(at(4));
  const auto again = car->take_requests();
  REQUIRE(again.size() == 1);
  CHECK(again[0].payload["number"] == 2);
  CHECK(car->waits_since() == at(4));
  car->on_message(at(5), "ack_crash", {{"number", 1U}});  // of the first connection: it is known
  CHECK(car->waits_since() == at(4));
  car->on_message(at(5), "ack_crash", Json::object());  // from a server without numbers: the oldest one
  CHECK(car->waits_since() == Instant::never());
}

TEST_CASE("a car reports at its interval, up to its limit") {
  ClientBehaviour behaviour;
  behaviour.crash_every = Duration::s(10);
  behaviour.first_crash = Duration::s(3);
  behaviour.crashes = 2;
  const auto car = net::role_of("car", "car7", behaviour);
  car->on_registered(at(1));
  CHECK(car->on_timer(at(1)) == at(4));
  car->on_registered(at(2));  // another server: its turn stays
  CHECK(car->on_timer(at(4)) == at(14));
  CHECK(statuses(*car) == Said{"report_crash"});
  car->on_timer(at(14));
  CHECK(car->on_timer(at(24)) == Instant::never());
  CHECK(statuses(*car) == Said{"report_crash"});
}

TEST_CASE("an ambulance goes through the steps of a call, and moves to the crash") {
  const auto ambulance = net::role_of("ambulance", "a1", {});
  ambulance->on_registered(at(0));
  CHECK(statuses(*ambulance) == Said{"available"});
  ambulance->on_message(at(0), "ack_available", Json::object());
  CHECK(ambulance->waits_since() == Instant::never());
  const Json call{
      {"car_id", "car7"}, {"hospital_id", "h1"}, {"crash_location", {{"latitude", 1.5}, {"longitude", 2.5}}}};
  ambulance->on_message(at(1), "dispatch_ambulance", call);
  CHECK(statuses(*ambulance) == Said{"ack_crash_response", "on_duty"});
  Said steps;
  std::vector<Json> payloads;
  for (Instant next = ambulance->on_timer(at(1)); next != Instant::never(); next = ambulance->on_timer(next))
    for (const Request& words : ambulance->take_requests())
      steps.push_back(words.status), payloads.push_back(words.payload);
  for (const Request& words : ambulance->take_requests())
    steps.push_back(words.status), payloads.push_back(words.payload);
  CHECK(steps == Said{"arrived_at_scene", "transporting_patient", "at_hospital", "available"});
  REQUIRE(payloads.size() == 4);
  CHECK(payloads[1]["hospital_id"] == "h1");
  CHECK(payloads[3]["latitude"] == 1.5);
}

TEST_CASE("an ambulance continues a repeated call, and starts a different one from the beginning") {
  const auto ambulance = net::role_of("ambulance", "a1", {});
  const Json call{{"car_id", "car7"}, {"hospital_id", "h1"}};
  ambulance->on_registered(at(0));
  ambulance->on_message(at(1), "dispatch_ambulance", call);
  ambulance->on_timer(at(3));
  ambulance->take_requests();
  ambulance->on_registered(at(4));
  CHECK(statuses(*ambulance) == Said{"arrived_at_scene"});
  ambulance->on_message(at(4), "dispatch_ambulance", call);
  CHECK(statuses(*ambulance) == Said{"ack_crash_response", "arrived_at_scene"});
  ambulance->on_message(at(5), "dispatch_ambulance", {{"car_id", "car8"}, {"hospital_id", "h1"}});
  CHECK(statuses(*ambulance) == Said{"ack_crash_response", "on_duty"});
}

TEST_CASE("a hospital counts each patient once, and has the bed free after the stay") {
  ClientBehaviour behaviour;
  behaviour.beds = 3;
  const auto hospital = net::role_of("hospital", "h1", behaviour);
  hospital->on_registered(at(0));
  hospital->take_requests();
  hospital->on_message(at(1), "ack_at_hospital", {{"car_id", "car7"}, {"admitted", 2U}});  // one was missed
  auto said = hospital->take_requests();
  REQUIRE(said.size() == 1);
  CHECK(said[0].payload["current_occupancy"] == 1);
  CHECK(said[0].payload["admitted"] == 2);
  hospital->on_message(at(2), "ack_at_hospital", {{"car_id", "car7"}, {"admitted", 2U}});
  CHECK(hospital->take_requests().empty());
  CHECK(hospital->on_timer(at(2)) == at(31));
  CHECK(hospital->on_timer(at(31)) == Instant::never());
  said = hospital->take_requests();
  REQUIRE(said.size() == 1);
  CHECK(said[0].payload["current_occupancy"] == 3);
}

TEST_CASE("the keys of a hospital change its beds") {
  const auto hospital = net::role_of("hospital", "h1", {});
  for (const char* key : {"+", "-", "-", "17", "nonsense", "-5"}) hospital->on_key(at(0), key);
  const auto said = hospital->take_requests();
  REQUIRE(said.size() == 4);
  CHECK(said[2].payload["current_occupancy"] == 3);
  CHECK(said[3].payload["current_occupancy"] == 17);
}

TEST_CASE("texts that a server sends as something else count as missing") {
  const Json wrong{{"car_id", 7},         {"hospital_id", Json::array()}, {"crash_location", "here"},
                   {"responder_id", {1}}, {"responder_type", nullptr},    {"admitted", "one"}};
  for (const char* type : {"car", "ambulance", "hospital"}) {
    const auto role = net::role_of(type, "x1", {});
    role->on_registered(at(0));
    for (const char* status : {"help_coming", "dispatch_ambulance", "assign_patient_to_hospital", "ack_at_hospital"})
      role->on_message(at(1), status, wrong);
    Instant next = at(2);
    for (int step = 0; step < 5 && next != Instant::never(); ++step) next = role->on_timer(next);
    for (const Json& event : role->take_events())
      if (event.contains("car")) CHECK(event["car"] == "");
  }
}

TEST_CASE("a position goes to a server and back unchanged") {
  const auto ambulance = net::role_of("ambulance", "a1", {});
  for (std::int64_t i = 1'000'000; i < 1'001'000; ++i) {
    const double longitude = static_cast<double>(i) / 1e6;
    ambulance->on_message(at(1), "dispatch_ambulance",
                          {{"crash_location", {{"latitude", 0}, {"longitude", longitude}}}});
    ambulance->on_key(at(2), "r");  // it is there
    CHECK(ambulance->take_requests().back().payload["longitude"] == longitude);
  }
}
