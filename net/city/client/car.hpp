// A car: it reports crashes, numbered from 1, and repeats each one until it is acknowledged.
#pragma once

#include <map>

#include "net/city/client/role.hpp"

namespace net {

class Car final : public Role {
 public:
  Car(std::string id, const ClientBehaviour& behaviour) : Role{std::move(id)}, behaviour_{behaviour} {}

  [[nodiscard]] std::string type() const override { return "Car"; }
  void on_registered(core::Instant now) override;
  void on_message(core::Instant now, const std::string& status, const Json& payload) override;
  core::Instant on_timer(core::Instant now) override;
  void on_key(core::Instant now, const std::string& line) override;
  [[nodiscard]] core::Instant waits_since() const override;
  [[nodiscard]] std::string keys() const override { return "c: report a crash here"; }

 private:
  struct Report {
    core::GeoPoint at;
    core::Instant sent;  // when it was last sent
  };
  void report(core::Instant now);
  void send_report(core::Instant now, std::uint64_t number, Report& report);

  ClientBehaviour behaviour_;
  std::map<std::uint64_t, Report> waiting_;  // not acknowledged, by number
  std::uint64_t number_ = 0;                 // number of the last report
  core::Instant next_ = core::Instant::never();
  bool registered_before_ = false;  // it has been registered before
};

}  // namespace net
