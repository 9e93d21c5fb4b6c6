// Makes records of the deliveries that servers print, and of the events that are typed at them, for the invariants of
// order.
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
  // Returns the line with a new token for {event}. `is_owed`: its delivery can be seen, so it is submitted.
  std::string on_typed(core::Member node, const std::string& line, bool is_owed, core::Effects& out);
  // `unique`: no other event has this text. Without `seq`, deliveries are counted.
  void on_delivery(core::Member node, std::string text, bool unique, std::optional<core::Seq> seq, core::Effects& out);

  [[nodiscard]] std::size_t events() const { return events_.size(); }  // that were delivered
  [[nodiscard]] std::uint64_t of_typed() const { return of_typed_; }   // deliveries

 private:
  struct Known {
    core::EventRef event;
    core::Seq seq = 0;  // of its first delivery
  };
  struct Node {
    core::Seq last = 0;
    bool restarted = false;
  };

  core::EventRef new_event(const std::string& text);
  [[nodiscard]] core::EventRef typed_event_in(std::string_view text) const;  // or null

  std::vector<Node> nodes_;
  std::map<std::string, core::EventRef, std::less<>> typed_;  // by the word that has their token
  std::uint64_t last_id_ = 0, last_token_ = 0, of_typed_ = 0;
  std::map<std::pair<std::string, core::Seq>, Known> events_;  // by text and, unless that is unique, by number
  bool counts_from_zero_ = false;
};

}  // namespace sim
