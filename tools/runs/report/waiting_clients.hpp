// Where the clients of `submit` loads wait, for how long, and to which node they move.
//
// A client waits from a request, or from its last answer if it has more open requests, to its next answer. It has moved
// when another node accepts one of them; there its next wait begins.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/judge/facts/run_facts.hpp"
#include "sim/scenario/scenario.hpp"

namespace tools {

// The waits at one node that overlap in time.
struct Waiting {
  using Clients = std::set<std::uint32_t>;
  struct Moves {
    core::Instant first = core::Instant::never();
    Clients clients{};
  };

  core::Member node = core::kNobody;
  core::Instant from, to;
  core::Duration longest;
  Clients clients{};
  // How their waits end.
  std::map<core::Member, Moves> moves{};  // by the next node
  Clients answered{}, gave_up{}, left_waiting{};

  void include(const Waiting& other);
};

class WaitingClients : public core::RecordSink {
 public:
  // REQUIRES: the facts outlive it, and know each record first.
  explicit WaitingClients(const sim::RunFacts& run);

  void on(const core::Record& record) override;
  [[nodiscard]] bool needs_messages() const override { return false; }
  // The long waits, and those that end in a move: by node, then by time.
  [[nodiscard]] std::vector<Waiting> all() const;

 private:
  struct Client {
    std::uint32_t number = 0;
    std::uint64_t newest = 0;  // of all its requests
    core::Member node = core::kNobody;
    core::Instant since{};
    // A client without a connection asks at the node where it began, wherever it was last.
    bool was_seen_there = true;
    // For each node that it has left, its newest request then. A node that wakes may still accept those up to it.
    std::map<core::Member, std::uint64_t> left{};
    std::map<core::Member, core::Instant> doubtful_copies{};  // of such requests, during this wait
  };

  void on_request(const core::Record& record);
  void on_copy(const core::Record& record);
  void on_answer(const core::Record& record);
  void move(Client& client, core::Member to, core::Instant at);
  [[nodiscard]] bool is_starting(core::Instant at) const;
  [[nodiscard]] bool has_waited_long(const Client& client, core::Instant until) const;
  // Returns the entry that has this wait now.
  Waiting& add_wait(const Client& client, core::Instant until);

  const sim::RunFacts& run_;
  bool has_load_clients_;
  core::Duration long_from_;
  core::Instant now_;
  std::map<std::string, Client> clients_;  // by the name that the group knows
  std::map<core::Member, std::vector<Waiting>> waits_;
};

}  // namespace tools
