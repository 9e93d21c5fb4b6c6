// Serves the clients of the original dispatch system: submits their reports to the group and sends them its decisions.
// What a client is told follows from the replicated state, so it can be repeated at whichever member the client
// connects to.
//
// A crash report is acknowledged when the group has committed it, not before: after `ack_crash` the crash will be
// served.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <set>

#include "core/trace/record.hpp"
#include "net/city/bed_count.hpp"
#include "net/city/client_line.hpp"
#include "net/city/gateway_node.hpp"
#include "net/city/paced_writer.hpp"
#include "net/city/server_directory.hpp"
#include "net/city/submissions.hpp"

namespace net {

// The ambulance is on its way to the crash, or with the patient.
constexpr bool under_way(core::DispatchStep step) {
  return step >= core::DispatchStep::dispatched && step <= core::DispatchStep::at_hospital;
}

class Gateway {
 public:
  // A client that is silent for so long is disconnected; kWatch is the interval of that check.
  static constexpr core::Duration kPatience = core::Duration::s(30), kWatch = core::Duration::s(1);
  static constexpr core::Duration kTryAgain = core::Duration::ms(200);  // pause after the node accepted no event

  using Log = std::function<void(const std::string&)>;

  // `log` gets what is wrong with clients' lines. REQUIRES: the node outlives the gateway.
  Gateway(GatewayNode& node, Log log) : node_{node}, log_{std::move(log)} {}

  // False: the line is not from such a client. on_timer() is due after it.
  bool on_line(core::Instant now, std::string_view line, const std::shared_ptr<ClientConnection>& connection);
  // To be called with each record of the node. on_timer() is due after it, once dispatch() shows the record's effect.
  void on_record(const core::Record& record);
  // Handles all that is due. Returns when to call it again, at the latest.
  core::Instant on_timer(core::Instant now);
  // Disconnects all clients; they look for another server.
  void close();

  [[nodiscard]] std::size_t clients() const { return clients_.size(); }
  [[nodiscard]] ServerDirectory& directory() { return directory_; }

 private:
  // The latest step of its call that an ambulance has reported and the group has not decided yet.
  struct ReportedStep {
    std::string crash;
    core::DispatchStep step{};
    core::EventId event;
  };
  struct Client {
    ClientType type{};
    PacedWriter writer;
    core::Instant last_heard{};        // last line
    core::UnitReport report{};         // the unit's last report; session 0: none at this server
    core::EventId report_event{};      // the event with that report
    BedCount beds{};                   // of a hospital
    std::set<std::string> notified{};  // ids of crashes that the client has been told about
    std::optional<ReportedStep> reported_step{};
  };
  // The crash that an ambulance serves, including steps that it has reported and that are not decided yet.
  struct Call {
    std::string id;
    core::CarCrash crash;
  };

  // These return false if the node accepts no events now; then the line is handled again later.
  bool handle(const ClientLine& line);
  bool on_crash_report(const ClientLine& line);
  bool on_register(Client& client, const ClientLine& line);
  bool on_availability(Client& client, const ClientLine& line, bool available);
  bool on_step(Client& client, const ClientLine& line, core::DispatchStep last);
  bool on_beds(Client& client, const ClientLine& line, std::int64_t beds);
  bool on_location(Client& client, const ClientLine& line);
  bool register_unit(Client& client, const std::string& name, std::optional<core::GeoPoint> at = {});
  bool report(Client& client, core::UnitReport next, const std::string& answer);

  Client* connect(const ClientLine& line, const std::shared_ptr<ClientConnection>& connection);
  void assign_server(const std::shared_ptr<ClientConnection>& connection);
  Client* find(const std::string& name, ClientType type);
  [[nodiscard]] std::optional<Call> call_of(const std::string& name, const Client& client) const;
  [[nodiscard]] const core::Unit* unit_of(const Client& client, const std::string& name) const;

  void reconcile(const std::string& name, Client& client);
  void forget_ended(const std::string& name, Client& client) const;
  void notify(const std::string& id, const core::CarCrash& crash);
  [[nodiscard]] std::uint64_t admitted_at(const std::string& hospital) const;
  void check_silence(core::Instant now);
  void give_up_absent(core::Instant now, core::UnitKind kind);
  [[nodiscard]] std::string message(std::string_view status, Json payload) const;
  [[nodiscard]] std::string ack(const ClientLine& line, const Json& more = Json::object()) const;

  GatewayNode& node_;
  Log log_;
  ServerDirectory directory_{node_};
  Submissions submissions_{node_};
  std::map<std::string, Client> clients_;
  std::deque<ClientLine> later_;  // lines that the node could not accept yet
  std::map<std::pair<core::UnitKind, std::string>, core::Instant>
      absent_;                 // units of this server that are not connected
  std::uint64_t crashes_ = 0;  // number of crashes reported here
  core::Instant next_check_;   // for silent clients
};

}  // namespace net
