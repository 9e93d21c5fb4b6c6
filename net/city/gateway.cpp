#include "net/city/gateway.hpp"

#include <algorithm>
#include <utility>

#include "core/apps/city/events.hpp"
#include "net/wire/json_value.hpp"
#include "net/wire/limits.hpp"

namespace net {
namespace {

using core::DispatchStep;
using core::UnitKind;

constexpr std::size_t kMaxLater = 10'000;

UnitKind kind_of(ClientType type) {
  return type == ClientType::hospital ? UnitKind::hospital : UnitKind::ambulance;
}

}  // namespace

std::string Gateway::message(std::string_view status, Json payload) const {
  const std::string id = node_.servers().front().id;
  return dumped({{"server_id", id}, {"status", status}, {"payload", std::move(payload)}});
}

std::string Gateway::ack(const ClientLine& line, const Json& more) const {
  Json payload{{"client_id", line.client}, {"status", name_of(line.status)}};
  payload.update(more);
  return message("ack_" + std::string(name_of(line.status)), std::move(payload));
}

bool Gateway::on_line(core::Instant now, std::string_view text, const std::shared_ptr<ClientConnection>& connection) {
  auto read = client_line_in(text);
  if (std::holds_alternative<NoClient>(read)) return false;
  if (const auto* wrong = std::get_if<std::string>(&read)) {
    log_(*wrong);
    return true;
  }
  const auto& line = std::get<ClientLine>(read);
  if (node_.dispatch() == nullptr || (clients_.size() >= kMaxDispatchClients && !clients_.contains(line.client))) {
    connection->close_when_sent();  // the client looks for another server
  } else if (line.status == ClientStatus::request_server_assignment) {
    assign_server(connection);
  } else if (Client* const client = connect(line, connection); client != nullptr) {
    client->last_heard = now;
    const bool done = later_.empty() && handle(line);  // lines are handled in order
    if (!done && later_.size() < kMaxLater) later_.push_back(line);
  }
  return true;
}

void Gateway::assign_server(const std::shared_ptr<ClientConnection>& connection) {
  const Server server = directory_.assign();
  connection->send(message(
      "assign_server", {{"status", "ok"}, {"host", server.host}, {"port", server.tcp_port}, {"server_id", server.id}}));
  connection->close_when_sent();
}

// Only a registration can replace an open connection of the same client. Later lines on the old connection are ignored.
Gateway::Client* Gateway::connect(const ClientLine& line, const std::shared_ptr<ClientConnection>& connection) {
  Client& client = clients_[line.client];
  if (client.writer.writes_to(connection) && client.type == line.type) return &client;
  if (!client.writer.is_closed() && line.status != ClientStatus::register_) return nullptr;
  if (!client.writer.writes_to(connection)) client.writer.close();
  Client next{.type = line.type, .writer = PacedWriter(connection)};
  if (client.type == line.type) {
    next.report = client.report;
    next.report_event = client.report_event;
    next.reported_step = client.reported_step;
  }
  client = std::move(next);
  return &client;
}

Gateway::Client* Gateway::find(const std::string& name, ClientType type) {
  const auto found = clients_.find(name);
  return found == clients_.end() || found->second.type != type ? nullptr : &found->second;
}

const core::Unit* Gateway::unit_of(const Client& client, const std::string& name) const {
  return node_.dispatch()->unit(kind_of(client.type), name);
}

bool Gateway::handle(const ClientLine& line) {
  if (line.status == ClientStatus::report_crash) return on_crash_report(line);
  Client* const client = find(line.client, line.type);
  if (client == nullptr) return true;  // disconnected meanwhile
  if (line.status == ClientStatus::register_) return on_register(*client, line);
  if (is_unit(line.type) && client->report.session == 0 && !register_unit(*client, line.client)) return false;
  switch (line.status) {
    case ClientStatus::available:
      return on_availability(*client, line, true);
    case ClientStatus::on_duty:
      return on_availability(*client, line, false);
    case ClientStatus::arrived_at_scene:
      return on_step(*client, line, DispatchStep::arrived);
    case ClientStatus::transporting_patient:
      return on_step(*client, line, DispatchStep::transporting);
    case ClientStatus::at_hospital:
      return on_step(*client, line, DispatchStep::at_hospital);
    case ClientStatus::occupancy_update:
      return on_beds(*client, line, line.number("current_occupancy").value_or(client->report.beds));
    case ClientStatus::open:
      return on_beds(*client, line, client->beds.last().value_or(client->report.beds));
    case ClientStatus::closed:
      return on_beds(*client, line, 0);
    case ClientStatus::location_update:
      return on_location(*client, line);
    case ClientStatus::heartbeat:
    case ClientStatus::ack_crash_response:  // nothing depends on this confirmation
      return true;
    default:
      client->writer.send(ack(line));
      return true;
  }
}

bool Gateway::on_crash_report(const ClientLine& line) {
  const auto number = static_cast<std::uint64_t>(line.number("number").value_or(0));
  Json payload{{"client_id", line.client},
               {"client_type", name_of(line.type)},
               {"LocalServer_CrashCount", crashes_ + 1},
               {"latitude", line.payload["latitude"]},
               {"longitude", line.payload["longitude"]}};
  if (number != 0) payload["number"] = number;
  const std::string answer = message("ack_crash", std::move(payload));
  if (number != 0 && number <= node_.dispatch()->reports_of(line.client, core::CarCrashReport::session_of(number))) {
    clients_[line.client].writer.send(answer);
    return true;
  }
  if (!submissions_.submit(line.client, core::event_of(core::CarCrashReport{line.client, number, *line.place()}),
                           answer))
    return false;
  ++crashes_;
  return true;
}

bool Gateway::on_register(Client& client, const ClientLine& line) {
  if (is_unit(line.type) && !register_unit(client, line.client, line.place())) return false;
  client.notified.clear();
  if (line.type == ClientType::hospital) client.beds = BedCount(*node_.dispatch(), line.client);
  client.writer.send(ack(line));
  return true;
}

// Registers a unit at this server, with its last known state: as the group knows it, or as it was last reported here.
// An ambulance that was free stays free.
bool Gateway::register_unit(Client& client, const std::string& name, std::optional<core::GeoPoint> at) {
  const core::Unit* const unit = unit_of(client, name);
  core::UnitReport next = client.report;
  next.unit = name;
  next.kind = kind_of(client.type);
  next.server = node_.self();
  if (client.report.session == 0) next.available = false;
  if (unit != nullptr && (client.report.session == 0 || node_.decided(client.report_event))) {
    next.at = unit->at;
    next.available = unit->available;
    next.beds = unit->beds;
    next.admitted = unit->admitted;
  }
  if (at) next.at = *at;
  next.session = std::max(client.report.session, unit == nullptr ? 0 : unit->session) + 1;
  next.number = 1;
  if (!submissions_.submit(name, core::event_of(next), "", &client.report_event)) return false;
  client.report = next;
  return true;
}

bool Gateway::report(Client& client, core::UnitReport next, const std::string& answer) {
  ++next.number;
  if (!submissions_.submit(next.unit, core::event_of(next), answer, &client.report_event)) return false;
  client.report = std::move(next);
  return true;
}

std::optional<Gateway::Call> Gateway::call_of(const std::string& name, const Client& client) const {
  const core::Unit* const unit = unit_of(client, name);
  const core::CarCrash* const crash = unit == nullptr ? nullptr : node_.dispatch()->crash(unit->crash);
  if (crash == nullptr) return std::nullopt;
  Call call{unit->crash, *crash};
  if (client.reported_step && client.reported_step->crash == call.id && client.reported_step->step > crash->step &&
      !node_.decided(client.reported_step->event)) {
    call.crash.step = client.reported_step->step;
    call.crash.cause = client.reported_step->event;
  }
  return under_way(call.crash.step) ? std::optional{call} : std::nullopt;
}

// An ambulance that serves a crash cannot go off duty. One that reports itself free while the group considers it on its
// way to a crash is told about that crash again: otherwise the call would never end.
bool Gateway::on_availability(Client& client, const ClientLine& line, bool available) {
  const auto call = call_of(line.client, client);
  if (call && !available) {
    client.writer.send(ack(line));
    return true;
  }
  core::UnitReport next = client.report;
  next.available = available;
  next.at = line.place().value_or(next.at);
  const bool ends = call && call->crash.step >= DispatchStep::transporting;
  const bool changed = next.available != client.report.available || next.at != client.report.at;
  if (changed && !report(client, next, ends ? "" : ack(line))) return false;
  if (ends) return on_step(client, line, DispatchStep::completed);
  if (call) client.notified.erase(call->id);
  if (!changed) client.writer.send(ack(line));
  return true;
}

// Submits all steps up to `last`, including those that the ambulance has skipped. Steps that the group knows are not
// repeated.
bool Gateway::on_step(Client& client, const ClientLine& line, DispatchStep last) {
  const auto call = call_of(line.client, client);
  if (call && line.status == ClientStatus::arrived_at_scene)
    client.writer.send(message("assign_patient_to_hospital", {{"hospital_id", call->crash.hospital},
                                                              {"car_id", call->crash.car},
                                                              {"crash_location", to_json(call->crash.at)}}));
  if (!call || call->crash.step >= last) {
    client.writer.send(ack(line));
    return true;
  }
  core::EventId cause = call->crash.cause;
  for (auto step = call->crash.step; step != last;) {
    step = static_cast<DispatchStep>(static_cast<std::uint8_t>(step) + 1);
    const core::StepTaken next{call->id, step, line.client, {}};
    const Json names{{"ambulance_id", line.client}, {"car_id", call->crash.car}, {"hospital_id", call->crash.hospital}};
    if (!submissions_.submit(line.client, core::event_of(next, {cause}), step == last ? ack(line, names) : "", &cause))
      return false;
    client.reported_step = ReportedStep{call->id, step, cause};
  }
  return true;
}

// Repeated numbers are ignored: original hospitals send theirs with each heartbeat, even if patients have arrived
// since.
bool Gateway::on_beds(Client& client, const ClientLine& line, std::int64_t beds) {
  const bool update = line.status == ClientStatus::occupancy_update;
  const std::string answer = update ? ack(line, {{"current_occupancy", beds}}) : ack(line);
  if (update && client.beds.last() == beds && !line.number("admitted")) {
    client.writer.send(answer);
    return true;
  }
  const core::Unit* const unit = unit_of(client, line.client);
  const std::uint64_t known = unit == nullptr ? 0 : unit->admitted;
  core::UnitReport next = client.report;
  // A hospital that names `admitted` counts as the group does.
  BedCount count = line.number("admitted") ? BedCount{} : client.beds;
  next.beds = line.status == ClientStatus::closed ? 0 : count.on_count(beds, *node_.dispatch());
  next.admitted = static_cast<std::uint64_t>(line.number("admitted").value_or(static_cast<std::int64_t>(known)));
  next.at = line.place().value_or(next.at);
  if (!report(client, next, answer)) return false;
  if (update) client.beds = std::move(count);
  return true;
}

bool Gateway::on_location(Client& client, const ClientLine& line) {
  const std::string answer =
      ack(line, {{"latitude", line.payload["latitude"]}, {"longitude", line.payload["longitude"]}});
  core::UnitReport next = client.report;
  next.at = line.place().value_or(next.at);
  if (is_unit(line.type) && next.at != client.report.at) return report(client, next, answer);
  client.writer.send(answer);
  return true;
}

}  // namespace net
