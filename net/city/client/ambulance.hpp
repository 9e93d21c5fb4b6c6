// An ambulance: it is sent to a crash, takes the patient to a hospital, and is available again. Steps follow after
// fixed times, or when a person presses keys.
#pragma once

#include "net/city/client/role.hpp"

namespace net {

class Ambulance final : public Role {
 public:
  Ambulance(std::string id, const ClientBehaviour& behaviour) : Role{std::move(id)}, behaviour_{behaviour} {}

  [[nodiscard]] std::string type() const override { return "Ambulance"; }
  void on_registered(core::Instant now) override;
  void on_message(core::Instant now, const std::string& status, const Json& payload) override;
  core::Instant on_timer(core::Instant now) override;
  void on_key(core::Instant now, const std::string& line) override;
  [[nodiscard]] core::Instant waits_since() const override { return waits_since_; }
  [[nodiscard]] std::string keys() const override {
    return "o: on duty, r: arrived at the scene, t: transporting, h: at the hospital, a: available";
  }

 private:
  void become(core::Instant now, std::string status);
  void send_status(core::Instant now);
  [[nodiscard]] std::string next_status() const;

  ClientBehaviour behaviour_;
  std::string status_ = "available";
  Json call_;                                           // the message that sent it to a crash; null: none
  core::Instant next_ = core::Instant::never();         // time of the next step
  core::Instant waits_since_ = core::Instant::never();  // when its last status was sent, if that is not acknowledged
};

}  // namespace net
