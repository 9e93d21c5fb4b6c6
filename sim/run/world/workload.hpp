// Submits the events of a scenario: the loads, which submit at regular intervals, and the planned events, which the
// file lists one by one.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/event/submission.hpp"
#include "sim/hardware/network/network.hpp"
#include "sim/run/record/timeline.hpp"
#include "sim/run/world/decision_log.hpp"
#include "sim/run/world/load_clients.hpp"
#include "sim/run/world/machines.hpp"

namespace sim {

// Gives the events of `submit` and `event` items their type and payload, and may add causes.
class EventContent {
 public:
  virtual ~EventContent() = default;
  virtual void draw(core::Rng rng, Member from, core::Instant now, core::Submission& submission) const = 0;
};

class Workload {
 public:
  // `decisions`: where to log the submissions; null: nowhere. REQUIRES: all but the seed outlive the workload; the
  // intervals are > 0.
  Workload(const Scenario& scenario, std::uint64_t seed, Timeline& timeline, const Network& network, Machines& machines,
           LoadClients& clients, DecisionLog* decisions);

  // Schedules the first submission of each load and the first planned event.
  void schedule();

  // Due::Kind::workload: submits the next event of a load, or a planned event, and schedules the one after it.
  void on_due(const Due& due);

  // At the end of the run: the ids of Scenario::events, null for those that were not accepted.
  [[nodiscard]] std::vector<core::EventId> planned_ids() const;

 private:
  struct Load {
    std::vector<Member> senders;  // if its `from` means the same nodes at all times; else empty
    std::uint64_t submissions = 0;
    core::Submission next;
    std::uint32_t chain_length = 0;  // events in the present chain, the newest one included
    std::vector<std::optional<std::uint32_t>> clients;  // their places in LoadClients, once they have begun
  };

  void submit_next(std::uint32_t load);
  // The node whose turn it is, or at which this turn's client begins; kNobody: `from` means none now.
  [[nodiscard]] Member sender_of(std::uint32_t load, std::uint64_t submission, std::uint64_t turn) const;
  void ask_client(std::uint32_t load, std::uint64_t submission);
  // Makes Load::next. `member`: the node of its sender. `cause`: null if it begins a chain.
  void draw_next(std::uint32_t load, std::uint64_t submission, Member member, core::EventId cause);
  void submit_planned(std::uint32_t event);
  void schedule_planned();
  void turn_away(Member member);
  // The index by which Machines know a planned event: they come after the loads.
  [[nodiscard]] std::uint32_t index_of(std::uint32_t event) const {
    return static_cast<std::uint32_t>(loads_.size()) + event;
  }
  void log(Member member, std::uint32_t index, const core::Submission& submission,
           const std::vector<std::uint32_t>& causes);

  std::vector<Member> senders_of(const SubmitLoad& load, std::uint64_t index, std::uint64_t submission) const;
  [[nodiscard]] bool extends_chain(const SubmitLoad& spec, const Load& load, core::EventId last, Member member) const;

  const Scenario& scenario_;
  std::uint64_t seed_;
  Timeline& timeline_;
  const Network& network_;
  Machines& machines_;
  LoadClients& clients_;
  DecisionLog* decisions_;
  std::vector<Load> loads_;
  std::vector<std::uint32_t> planned_;  // indices in Scenario::events, ordered by time
  std::size_t next_planned_ = 0;        // position in planned_
  std::vector<std::uint32_t> logged_;   // by index of load or event: position of its newest submission in the log
  // By client and number: how far the order was when the first copy of that event was submitted.
  std::map<std::pair<std::string, std::uint64_t>, core::Seq> since_;
};

}  // namespace sim
