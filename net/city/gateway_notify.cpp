// Messages to clients, and what happens to those that disconnect.
#include <algorithm>
#include <iterator>
#include <utility>

#include "core/apps/city/events.hpp"
#include "net/city/gateway.hpp"

namespace net {
namespace {

using core::DispatchStep;
using core::UnitKind;

// "car7" for "car7/3".
std::string car_of(const std::string& crash) {
  return crash.substr(0, crash.rfind('/'));
}

}  // namespace

void Gateway::on_record(const core::Record& record) {
  if (record.kind != core::Kind::dispatch) return;
  const auto brought = core::fact_in<core::DispatchFact>(*record.more);
  if (brought.step != DispatchStep::at_hospital) return;
  if (Client* const hospital = find(brought.hospital, ClientType::hospital); hospital != nullptr)
    hospital->writer.send(message("ack_at_hospital", {{"client_id", brought.hospital},
                                                      {"status", "at_hospital"},
                                                      {"ambulance_id", brought.ambulance},
                                                      {"car_id", car_of(brought.crash)},
                                                      {"hospital_id", brought.hospital},
                                                      {"admitted", admitted_at(brought.hospital)}}));
}

std::uint64_t Gateway::admitted_at(const std::string& hospital) const {
  const core::Unit* const unit =
      node_.dispatch() == nullptr ? nullptr : node_.dispatch()->unit(UnitKind::hospital, hospital);
  return unit == nullptr ? 0 : unit->admitted;
}

core::Instant Gateway::on_timer(core::Instant now) {
  if (node_.dispatch() == nullptr) return core::Instant::never();
  submissions_.settle([this](const std::string& name, const std::string& answer) {
    if (const auto client = clients_.find(name); client != clients_.end()) client->second.writer.send(answer);
  });
  while (!later_.empty() && handle(later_.front())) later_.pop_front();
  for (auto& [name, client] : clients_) {
    if (is_unit(client.type)) reconcile(name, client);
    forget_ended(name, client);
  }
  for (const auto& [id, crash] : node_.dispatch()->crashes()) notify(id, crash);
  if (now >= next_check_) check_silence(now);
  core::Instant next = next_check_;
  if (!later_.empty()) next = std::min(next, now + kTryAgain);
  for (auto& [name, client] : clients_) next = std::min(next, client.writer.on_timer(now));
  return next;
}

// Corrects what the group believes about a connected unit.
//
// If the group has rejected the ambulance's last step, the ambulance is told about its crash again.
//
// If the group does not know that the unit is at this server, it was given up, or another server has registered it. In
// the first case it is registered again. In the second case it may really have moved, so the server waits until it
// sends something.
void Gateway::reconcile(const std::string& name, Client& client) {
  if (client.reported_step && node_.decided(client.reported_step->event)) {
    const core::CarCrash* const crash = node_.dispatch()->crash(client.reported_step->crash);
    if (crash != nullptr && crash->step < client.reported_step->step)
      client.notified.erase(client.reported_step->crash);
    client.reported_step.reset();
  }
  if (client.report.session == 0 || client.writer.is_closed() || !node_.decided(client.report_event)) return;
  const core::Unit* const unit = unit_of(client, name);
  const bool here = unit != nullptr && unit->server == node_.self() && unit->session == client.report.session;
  if (here) return;
  if (unit == nullptr || unit->session <= client.report.session)
    register_unit(client, name);
  else
    client.report.session = 0;
}

void Gateway::forget_ended(const std::string& name, Client& client) const {
  std::erase_if(client.notified, [&](const std::string& id) {
    const core::CarCrash* const crash = node_.dispatch()->crash(id);
    if (crash == nullptr || !under_way(crash->step)) return true;
    if (client.type == ClientType::ambulance) return crash->ambulance != name;
    return client.type == ClientType::hospital && crash->hospital != name;
  });
}

void Gateway::notify(const std::string& id, const core::CarCrash& crash) {
  if (!under_way(crash.step)) return;
  const auto not_notified = [&](const std::string& name, ClientType type) -> Client* {
    Client* const client = find(name, type);
    if (client == nullptr || client->notified.contains(id)) return nullptr;
    if (type == ClientType::hospital && !client->beds.tell(id)) return nullptr;
    client->notified.insert(id);
    return client;
  };
  const Json at = to_json(crash.at);
  if (Client* const ambulance = not_notified(crash.ambulance, ClientType::ambulance); ambulance != nullptr)
    ambulance->writer.send(message("dispatch_ambulance", {{"ambulance_id", crash.ambulance},
                                                          {"car_id", crash.car},
                                                          {"crash_location", at},
                                                          {"hospital_id", crash.hospital}}));
  if (crash.step == DispatchStep::at_hospital) return;
  if (Client* const hospital = not_notified(crash.hospital, ClientType::hospital); hospital != nullptr)
    hospital->writer.send(message("assign_patient_to_hospital",
                                  {{"hospital_id", crash.hospital}, {"car_id", crash.car}, {"crash_location", at}}));
  Client* const car = not_notified(crash.car, ClientType::car);
  if (car == nullptr) return;
  const auto help = [&](ClientType type, const std::string& name, const char* to) {
    car->writer.send(
        message("help_coming", {{"responder_type", name_of(type)}, {"responder_id", name}, {"ack_type", to}}));
  };
  help(ClientType::ambulance, crash.ambulance, "dispatch_ambulance");
  help(ClientType::hospital, crash.hospital, "assign_patient_to_hospital");
}

void Gateway::check_silence(core::Instant now) {
  next_check_ = now + kWatch;
  for (auto one = clients_.begin(); one != clients_.end();) {
    const bool silent = now - one->second.last_heard > kPatience;
    if (silent) one->second.writer.close();
    one = silent || one->second.writer.is_closed() ? clients_.erase(one) : std::next(one);
  }
  for (const UnitKind kind : {UnitKind::ambulance, UnitKind::hospital}) give_up_absent(now, kind);
}

// Includes units that were connected to this node before its last restart.
void Gateway::give_up_absent(core::Instant now, UnitKind kind) {
  const ClientType type = kind == UnitKind::ambulance ? ClientType::ambulance : ClientType::hospital;
  for (const auto& [name, unit] : node_.dispatch()->units(kind)) {
    const std::pair key{kind, name};
    if (unit.server != node_.self() || find(name, type) != nullptr) {
      absent_.erase(key);
      continue;
    }
    core::Instant& since = absent_.try_emplace(key, now).first->second;
    if (now - since < node_.give_back()) continue;
    if (submissions_.submit("", core::event_of(core::UnitGone{name, kind, unit.session}), "")) since = now;
  }
}

void Gateway::close() {
  for (auto& one : clients_) one.second.writer.close();
  clients_.clear();
  later_.clear();
}

}  // namespace net
