// A built-in node that serves the clients of a test, `total-order` or `lin-kv`, as a program would. The run sees what
// it would see of a program: messages, answers, deliveries, and who leads.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "sim/programs/clients/store_requests.hpp"
#include "sim/run/world/actor.hpp"

namespace tools {

class BuiltInServer final : public sim::Actor {
 public:
  // REQUIRES: the settings outlive it, and have no snapshots: a test needs each delivery and each result.
  BuiltInServer(const core::Config& config, core::Member self, core::PersistentState disk, core::Rng rng);

  void start(core::Instant now, core::Effects& out) override;
  void on_message(core::Instant now, const core::Message& message, core::Effects& out) override;
  void on_timers(core::Instant now, core::Effects& out) override;
  void on_link_down(core::Instant now, core::Member peer, core::Effects& out) override;
  void on_own_messages(core::Instant now, core::Effects& out) override;
  void operate(core::Instant now, std::uint32_t fault, core::Effects& out) override;
  void on_device(core::Instant now, std::string_view line, core::Effects& out) override;
  [[nodiscard]] core::Instant next_timer() const override { return node_.next_timer(); }
  [[nodiscard]] core::Epoch epoch() const override { return node_.epoch(); }
  [[nodiscard]] const core::Node* built_in() const override { return &node_; }

 private:
  // A `submit` whose causes this node has not delivered yet.
  struct Held {
    WireMessage request;
    core::Instant until;
  };

  void step(core::Instant now, core::Effects& out, const auto& take);
  void translate_facts(std::size_t first, core::Effects& out);
  void on_fact(const core::Record& fact, core::Effects& out);
  void on_request(core::Instant now, WireMessage request, core::Effects& out);
  void submit_held(core::Instant now, core::Effects& out);
  void order(core::Instant now, core::Submission event, WireMessage request, core::Effects& out);
  void answer(const WireMessage& request, Json body, core::Effects& out) const;
  void write(const std::string& to, const Json& body, core::Effects& out) const;

  const core::Config& config_;
  core::Member self_;
  core::Node node_;
  PendingRequests pending_;
  std::deque<Held> held_;
  std::map<std::string, core::EventId> delivered_;  // by the names that their clients have given them
  bool leads_ = false;
};

}  // namespace tools
