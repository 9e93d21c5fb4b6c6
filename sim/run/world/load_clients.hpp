// The clients of the `submit` loads: core::Client, as `bellwether submit` runs it. A client sits beside the node at
// which it began. Its way to another node has the latency of their link, and only the faults of strikes_clients().
#pragma once

#include <deque>
#include <optional>
#include <vector>

#include "core/client/client.hpp"
#include "sim/hardware/network/network.hpp"
#include "sim/judge/facts/load_requests.hpp"
#include "sim/run/record/timeline.hpp"
#include "sim/run/world/machines.hpp"
#include "sim/run/world/slots.hpp"

namespace sim {

class LoadClients {
 public:
  // REQUIRES: all outlive the clients.
  LoadClients(const Scenario& scenario, Timeline& timeline, Machines& machines, core::RecordSink& records);

  // Clients are known by their place. A new one begins at `home`.
  std::uint32_t add(std::uint32_t load, Member home);
  [[nodiscard]] Member home_of(std::uint32_t client) const { return clients_[client].home; }
  // The node that would get its next request at once; kNobody: that would have to wait.
  [[nodiscard]] Member ready_at(std::uint32_t client) const;
  void ask(std::uint32_t client, core::Submission event);
  // Of the load's newest request, if a node has accepted its first copy; else null. Only for loads with a `chain`.
  [[nodiscard]] core::EventId newest_event(std::uint32_t load) const { return newest_[load].event; }

  void change_links(LinkChange change);  // as the machines' links are changed
  void on_due(const Due& due);           // Due::Kind::load_client
  void take_lines();                     // see Machines::told()

 private:
  struct Client {
    std::uint32_t place = 0, load = 0;
    Member home = core::kNobody;
    // One that has given up is followed by a new one, as a user would start `submit` again.
    std::optional<core::Client> machine{};
    std::uint32_t number = 0;  // in records
    std::string name{};
    std::uint64_t requests = 0;
    std::deque<core::Submission> backlog{};  // for which the machine has no room
    Member node = core::kNobody;             // that it uses, or has tried last
    Duration latency{};                      // to that node
    std::uint64_t incarnation = 0;           // of the process that it has connected to
    std::size_t tries = 0;
    std::uint32_t connections = 0;
    core::Instant wake = core::Instant::never();
    bool is_cut_off = false;  // from that node
    // Meanwhile, the lines of the connection wait.
    std::vector<ClientLine> unsent{};
    std::vector<MemberLine> unreceived{};

    [[nodiscard]] ClientConnection connection() const { return {place, connections}; }
  };
  struct Newest {
    std::uint32_t client = 0;
    std::uint64_t request = 0;
    core::EventId event;
  };
  struct Sent {
    Member to = core::kNobody;
    std::uint64_t incarnation = 0;
    ClientLine line;
  };
  enum class What : std::uint8_t { wake, to_member, to_client };  // the `peer` of a Due

  void begin(Client& client);
  void advance(Client& client);
  void wake_at(Client& client, core::Instant when);
  void connect(Client& client);
  void find_way(Client& client);
  static void disconnect(Client& client);
  void give_up(Client& client);
  void send(Client& client, ClientLine&& line);
  void arrive(Member to, std::uint64_t incarnation, ClientLine&& line);
  void send_request(Client& client);
  void send_back(const Client& client, MemberLine&& line);
  void receive(const MemberLine& line);
  void on_reply(Client& client, const MemberLine& line);
  void on_reset(Member member);
  void record_answer(const Client& client, std::uint64_t request, const core::Details& told);

  const Scenario& scenario_;
  Timeline& timeline_;
  Machines& machines_;
  core::RecordSink& records_;
  std::optional<Network> ways_;  // empty: the loads have no clients
  std::deque<Client> clients_;
  std::vector<Newest> newest_;  // by load
  Slots<Sent> to_members_;
  Slots<MemberLine> to_clients_;
  std::vector<MemberLine> taken_;
  std::uint32_t begun_ = 0;  // clients, with those that have given up
};

}  // namespace sim
