// The workloads `total-order` and `causal-order`. Clients submit events to nodes: {"type": "submit", "event": "c3:5",
// "depends_on": ["c1:2"]}. The answer is `submit_ok` once the event is durable. Each node tells the service `judge` of
// every event that it delivers, in its order. `seq` counts its deliveries from 1.
//
// Here this becomes the records that the nodes of this project write themselves: submit, ack, reject and deliver. So
// the same invariants are checked (sim/judge/safety).
//
// After a restart, a node delivers everything again from 1, or goes on. It may repeat the last events that it had
// delivered, but it leaves out none.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/judge/operations/operation.hpp"
#include "sim/programs/clients/delivery.hpp"
#include "sim/run/world/outside.hpp"
#include "sim/scenario/scenario.hpp"

namespace tools {

class OrderedEvents {
 public:
  using Facts = std::vector<sim::Outside::Fact>;

  explicit OrderedEvents(std::size_t nodes) : nodes_(nodes) {}

  void on_start(core::Member node) { nodes_[node].starts = true; }
  // What the scenario calls the event of the next request.
  void name_next(std::string name) { next_name_ = std::move(name); }
  // A client has sent the request of this operation, or it has got its result.
  void on_request(const Operation& operation, Facts& out);
  void on_result(const Operation& operation, Facts& out) const;
  // Returns what is wrong with it, to go after "n1 "; empty: nothing.
  std::string on_delivery(core::Member node, const Delivery& delivery, Facts& out);

  [[nodiscard]] bool any_delivered() const { return any_delivered_; }

 private:
  struct Submitted {
    core::EventRef event;
    core::Seq seq = 0;  // of its first delivery; 0: there was none
  };
  struct Node {
    core::Seq last = 0;   // that it has delivered
    bool starts = false;  // it has delivered nothing since its last start
  };

  [[nodiscard]] core::Record named(core::Record record) const;

  std::map<std::string, Submitted> events_;  // by name
  core::EventNames names_;                   // in the scenario
  std::string next_name_;
  std::vector<Node> nodes_;
  bool any_delivered_ = false;
};

}  // namespace tools
