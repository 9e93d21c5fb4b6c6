// The events that a program has submitted to its own member, until each is decided. One thread.
#pragma once

#include <bellwether/member.hpp>
#include <deque>
#include <functional>
#include <map>
#include <vector>

#include "net/api/event_results.hpp"
#include "net/member/session.hpp"

namespace tools {

struct OwnEvent {
  bellwether::Event event;
  std::vector<std::string> causes;
  std::function<void(const bellwether::Decision&)> on_decision;
};

class OwnSubmissions {
 public:
  void add(OwnEvent event) { queued_.push_back(std::move(event)); }
  // Gives the session's engine all that were added. REQUIRES: it has one.
  void submit_to(Session& session);
  void on_record(const core::Node& node, const core::Record& record);
  // Events that a snapshot covers get no `ack`. To be called after all records of that snapshot.
  void acknowledge_covered();

  [[nodiscard]] bool has_queued() const { return !queued_.empty(); }
  [[nodiscard]] bool has_undecided() const { return !undecided_.empty(); }
  // The engine is gone, so nothing more will be known of those that it had.
  void abandon_undecided(const std::string& reason);
  void reject_queued(const std::string& reason);

 private:
  void decide(core::EventId id, const bellwether::Decision& decision);

  net::EventResults results_;
  std::deque<OwnEvent> queued_;
  std::map<core::EventId, OwnEvent> undecided_;
  std::vector<core::EventId> covered_;
};

}  // namespace tools
