// A hospital: it reports its free beds, and patients leave after some time.
#pragma once

#include <deque>
#include <set>

#include "net/city/client/role.hpp"

namespace net {

class Hospital final : public Role {
 public:
  Hospital(std::string id, const ClientBehaviour& behaviour)
      : Role{std::move(id)}, behaviour_{behaviour}, beds_{behaviour.beds} {}

  [[nodiscard]] std::string type() const override { return "Hospital"; }
  void on_registered(core::Instant now) override { send_beds(now); }
  void on_message(core::Instant now, const std::string& status, const Json& payload) override;
  core::Instant on_timer(core::Instant now) override;
  void on_key(core::Instant now, const std::string& line) override;
  [[nodiscard]] core::Instant waits_since() const override { return waits_since_; }
  void on_heartbeat() override;
  [[nodiscard]] std::string keys() const override { return "+: a bed more is free, -: one less, a number: so many"; }

 private:
  void send_beds(core::Instant now);
  [[nodiscard]] Json beds() const;

  ClientBehaviour behaviour_;
  std::int64_t beds_;                // free
  std::uint64_t admitted_ = 0;       // patients admitted so far
  std::deque<core::Instant> leave_;  // when each patient leaves, in order
  core::Instant waits_since_ = core::Instant::never();
};

}  // namespace net
