// Makes records of the deliveries that servers print, for the invariants of order.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/step/effects.hpp"

namespace sim {

class ObservedDeliveries {
 public:
  explicit ObservedDeliveries(std::size_t nodes) : nodes_(nodes) {}

  void on_crash(core::Member node) { nodes_[node].restarted = true; }
  // `unique`: no other event has this text. Without `seq`, deliveries are counted.
  void on_delivery(core::Member node, const std::string& text, bool unique, std::optional<core::Seq> seq,
                   core::Effects& out);

 private:
  struct Known {
    core::EventRef event;
    core::Seq seq = 0;  // of its first delivery
  };
  struct Node {
    core::Seq last = 0;
    bool restarted = false;
  };

  std::vector<Node> nodes_;
  std::map<std::pair<std::string, core::Seq>, Known> events_;  // by text and, unless that is unique, by number
  bool counts_from_zero_ = false;
};

}  // namespace sim
