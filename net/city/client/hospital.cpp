#include "net/city/client/hospital.hpp"

#include <algorithm>
#include <charconv>

#include "net/city/client_line.hpp"
#include "net/wire/json_value.hpp"

namespace net {

void Hospital::on_message(core::Instant now, const std::string& status, const Json& payload) {
  if (status == "ack_occupancy_update") {
    waits_since_ = core::Instant::never();
  } else if (status == "assign_patient_to_hospital") {
    const std::string car = text_or_empty(payload, "car_id");
    log_event("bed_reserved", {{"car", car}});
    send("ack_crash_response", {{"ack_type", "assign_patient_to_hospital"},
                                {"car_id", car},
                                {"responder_id", id()},
                                {"responder_type", type()}});
  } else if (status == "ack_at_hospital") {
    // New servers send the total number of admitted patients; original ones send one message for each patient.
    const Json counted = payload.value("admitted", Json{});
    const std::uint64_t all = counted.is_number_unsigned() ? counted.get<std::uint64_t>() : admitted_ + 1;
    if (all <= admitted_) return;
    beds_ = std::max<std::int64_t>(beds_ - static_cast<std::int64_t>(all - admitted_), 0);
    for (; admitted_ < all; ++admitted_)
      if (behaviour_.stay > core::Duration{}) leave_.push_back(now + behaviour_.stay);
    log_event("admitted", {{"car", text_or_empty(payload, "car_id")}, {"beds", beds_}});
    send_beds(now);
  }
}

core::Instant Hospital::on_timer(core::Instant now) {
  bool left = false;
  for (; !leave_.empty() && leave_.front() <= now; left = true) {
    leave_.pop_front();
    ++beds_;
  }
  if (left) send_beds(now);
  return leave_.empty() ? core::Instant::never() : leave_.front();
}

void Hospital::on_key(core::Instant now, const std::string& line) {
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(line.data(), line.data() + line.size(), number);
  if (line == "+")
    ++beds_;
  else if (line == "-")
    beds_ = std::max<std::int64_t>(beds_ - 1, 0);
  else if (error == std::errc{} && end == line.data() + line.size() && number >= 0 && number <= 1'000'000)
    beds_ = number;
  else
    return log_event("unknown_key", {{"key", line}, {"keys", keys()}});
  send_beds(now);
}

void Hospital::on_heartbeat() {
  send("occupancy_update", beds());
}

void Hospital::send_beds(core::Instant now) {
  waits_since_ = now;
  log_event("beds", {{"free", beds_}});
  send("occupancy_update", beds());
}

Json Hospital::beds() const {
  Json payload = to_json(behaviour_.at);
  payload["current_occupancy"] = beds_;
  payload["admitted"] = admitted_;
  return payload;
}

}  // namespace net
