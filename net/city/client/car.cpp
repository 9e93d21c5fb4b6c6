#include "net/city/client/car.hpp"

#include "net/city/client_line.hpp"
#include "net/wire/json_value.hpp"

namespace net {
namespace {

// Crashes happen within about a kilometre: the range of random offsets, in millionths of a degree.
constexpr std::uint64_t kAround = 20'001;

}  // namespace

void Car::on_registered(core::Instant now) {
  for (auto& [number, report] : waiting_) send_report(now, number, report);
  if (!std::exchange(registered_before_, true) && behaviour_.crash_every > core::Duration{})
    next_ = now + behaviour_.first_crash;
}

void Car::on_message(core::Instant, const std::string& status, const Json& payload) {
  if (status == "ack_crash") {
    const auto message = payload.value("number", Json{});
    const auto found =
        message.is_number_unsigned() ? waiting_.find(message.get<std::uint64_t>() & UINT32_MAX) : waiting_.begin();
    if (found == waiting_.end()) return;
    log_event("acknowledged", {{"number", found->first}});
    waiting_.erase(found);
  } else if (status == "help_coming") {
    log_event("help_coming",
              {{"from", text_or_empty(payload, "responder_id")}, {"as", text_or_empty(payload, "responder_type")}});
  }
}

core::Instant Car::on_timer(core::Instant now) {
  if (number_ >= behaviour_.crashes) return core::Instant::never();
  if (now >= next_) {
    report(now);
    next_ = next_ + behaviour_.crash_every;
  }
  return next_;
}

void Car::on_key(core::Instant now, const std::string& line) {
  if (line == "c" || line == "C") return report(now);
  log_event("unknown_key", {{"key", line}, {"keys", keys()}});
}

void Car::report(core::Instant now) {
  const auto shift = [&] { return static_cast<std::int64_t>(behaviour_.rng.below(kAround)) - 10'000; };
  const core::GeoPoint at{behaviour_.at.latitude + shift(), behaviour_.at.longitude + shift()};
  send_report(now, number_ + 1, waiting_[number_ + 1] = {at, {}});
  ++number_;
  log_event("reported", {{"number", number_}});
}

void Car::send_report(core::Instant now, std::uint64_t number, Report& report) {
  report.sent = now;
  Json payload = to_json(report.at);
  payload["number"] = std::uint64_t{behaviour_.session} << 32 | number;
  send("report_crash", std::move(payload));
}

core::Instant Car::waits_since() const {
  return waiting_.empty() ? core::Instant::never() : waiting_.begin()->second.sent;
}

}  // namespace net
