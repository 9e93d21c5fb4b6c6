#include "net/city/client/ambulance.hpp"

#include <array>
#include <utility>

#include "net/city/client_line.hpp"
#include "net/wire/json_value.hpp"

namespace net {
namespace {

// In their order.
constexpr std::array<const char*, 5> kSteps{"on_duty", "arrived_at_scene", "transporting_patient", "at_hospital",
                                            "available"};

}  // namespace

void Ambulance::on_registered(core::Instant now) {
  send_status(now);
}

// A dispatch may be repeated after a disconnection: then the ambulance begins again with the first step.
void Ambulance::on_message(core::Instant now, const std::string& status, const Json& payload) {
  if (status == "ack_" + status_) {
    waits_since_ = core::Instant::never();
  } else if (status == "dispatch_ambulance") {
    const bool same = call_ == payload && status_ != "available";
    call_ = payload;
    const std::string car = text_or_empty(payload, "car_id");
    log_event("dispatched", {{"car", car}, {"hospital", payload.value("hospital_id", Json{})}});
    send("ack_crash_response",
         {{"ack_type", "dispatch_ambulance"}, {"car_id", car}, {"responder_id", id()}, {"responder_type", type()}});
    if (same)
      send_status(now);
    else
      become(now, "on_duty");
  } else if (status == "assign_patient_to_hospital" && call_.is_object()) {
    call_["hospital_id"] = payload.value("hospital_id", Json{});
  }
}

core::Instant Ambulance::on_timer(core::Instant now) {
  if (now >= next_) become(now, next_status());
  return next_;
}

void Ambulance::on_key(core::Instant now, const std::string& line) {
  constexpr std::array<std::pair<char, const char*>, 5> meanings{{{'o', "on_duty"},
                                                                  {'r', "arrived_at_scene"},
                                                                  {'t', "transporting_patient"},
                                                                  {'h', "at_hospital"},
                                                                  {'a', "available"}}};
  for (const auto& [key, status] : meanings)
    if (line.size() == 1 && (line[0] | 0x20) == key) return become(now, status);
  log_event("unknown_key", {{"key", line}, {"keys", keys()}});
}

void Ambulance::become(core::Instant now, std::string status) {
  status_ = std::move(status);
  if (status_ == "available") call_ = nullptr;
  if (status_ == "arrived_at_scene" && call_.is_object())
    behaviour_.at = place_in(call_.value("crash_location", Json::object())).value_or(behaviour_.at);
  log_event("status", {{"status", status_}});
  send_status(now);
  const bool goes_on = call_.is_object() && !behaviour_.by_hand;
  next_ = goes_on ? now + (status_ == "at_hospital" ? behaviour_.handover : behaviour_.leg) : core::Instant::never();
}

void Ambulance::send_status(core::Instant now) {
  Json payload = to_json(behaviour_.at);
  if (call_.is_object()) {
    payload["call_id"] = text_or_empty(call_, "car_id");
    payload["hospital_id"] = call_.value("hospital_id", Json{});
  }
  waits_since_ = now;
  send(status_, std::move(payload));
}

std::string Ambulance::next_status() const {
  for (std::size_t i = 0; i + 1 < kSteps.size(); ++i)
    if (status_ == kSteps[i]) return kSteps[i + 1];
  return "available";
}

}  // namespace net
