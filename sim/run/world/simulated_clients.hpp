// The cars, ambulances and hospitals of emergency dispatch in a simulated run. Each client is connected to one server,
// a node of the group. It polls the server's state and submits its next event there. If the server does not answer for
// a while, the client moves to the next one and submits the event again.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "sim/run/record/timeline.hpp"
#include "sim/run/world/clients.hpp"
#include "sim/run/world/cluster.hpp"

namespace sim {

class SimulatedClients {
 public:
  // REQUIRES: all but the seed outlive the clients.
  SimulatedClients(const Scenario& scenario, std::uint64_t seed, Timeline& timeline, Cluster& cluster);

  void schedule();
  // Due::Kind::client: a client polls its server, or the next car has a crash.
  void on_due(const Due& due);

 private:
  struct Client {
    std::string name;
    std::variant<Car, Ambulance, Hospital> device;
    ClientSession session{};
    bool off = false;             // switched off for a while
    bool scheduled = false;       // its next poll is in the timeline
    core::Instant waiting_since;  // it has waited for an answer to the same event since then
    std::string submitted{};      // type and payload of that event; empty: it waits for nothing
  };

  void on_crash();
  void schedule_poll(std::size_t client, core::Instant when);
  void poll(Client& client);
  std::optional<core::Submission> next_submission(Client& client, const core::Dispatch& state);
  void submit(Client& client, const core::Submission& event);
  void begin_session(Client& client);
  void move_to_next_server(Client& client);
  void while_off(Client& client, const DispatchLoad::Away& away);
  [[nodiscard]] const DispatchLoad::Away* away(const Client& client) const;
  [[nodiscard]] core::GeoPoint random_place(std::uint64_t kind, std::uint64_t number) const;

  const Scenario& scenario_;
  const DispatchLoad& load_;
  std::uint64_t seed_;
  Timeline& timeline_;
  Cluster& cluster_;
  std::vector<Client> clients_;  // cars first
  std::uint64_t crashes_ = 0;
};

}  // namespace sim
