// Measures how long events wait for their `ack` (or `reject`), for the expectation `acked_within`. An event waits only
// while its node belongs to the well quorum (well_quorum.hpp; with `quorum: none`, while it runs): if the node crashes
// or is cut off, its clock stops until it is back and has caught up. So it does while a link fault that has ended still
// holds up its links. The load alone stops no clock.
//
// The request of a client waits until its answer, whatever the faults are, but only from the first leader on.
#pragma once

#include <map>
#include <vector>

#include "sim/judge/deadlines/liveness.hpp"
#include "sim/judge/deadlines/progress.hpp"
#include "sim/judge/verdict/verdict.hpp"

namespace sim {

// REQUIRES: everything given outlives it.
class AckTimes {
 public:
  AckTimes(const GroupFacts& run, const ProgressChecker& progress);

  void on_submit(const core::Record& record, EventIndex event);   // for the first time
  void on_decided(const core::Record& record, EventIndex event);  // `ack` or `reject`
  void on_snapshot(const core::Record& record);                   // after the history knows it
  void on_request(const core::Record& record);                    // of a client of a load; or its answer
  // To be called when the well quorum may have changed.
  void update(core::Instant at);
  void end(core::Instant at);
  [[nodiscard]] Expectation answer(const LivenessChecker& liveness) const;  // REQUIRES: end() was called
  // If an event has waited too long, and only the stopped clock excuses that.
  void add_notes(Notes& notes) const;

 private:
  struct Node {
    bool well = false;  // belongs to the well quorum, since `since`
    core::Instant since;
    std::optional<core::Seq> must_have;   // while it is in the quorum: what the others had when it came
    Duration before;                      // how long it has belonged to it before that
    std::map<EventIndex, Duration> open;  // accepted and not answered; when each wait began by clock(), ascending

    [[nodiscard]] Duration clock(core::Instant now) const { return well ? before + (now - since) : before; }
  };
  struct Wait {
    EventIndex event = 0;  // 0: none was measured
    Duration length;
    bool answered = false;
    core::Instant until{};
  };

  struct RequestWait {
    core::EventId id{};  // null: none was measured
    core::Instant since{}, until{};
    enum class End : std::uint8_t { answered, still_waits, given_up } end = End::answered;

    [[nodiscard]] Duration length() const { return until - since; }
  };

  void measure(RequestWait wait);
  [[nodiscard]] Expectation answer_for_clients() const;
  [[nodiscard]] Expectation answer_for_events(const LivenessChecker& liveness) const;
  BitSet well_members();
  void measure(const Wait& wait);
  void measure_in_all(EventIndex event, core::Instant until);
  void leave(Node& node, core::Instant at);

  const Scenario& scenario_;
  const Connectivity& connectivity_;
  const HeldUpLinks& held_up_;
  const ProgressChecker& progress_;
  const History& history_;
  const Terms& terms_;
  bool on_;  // the scenario asks for it
  std::vector<Node> nodes_;
  Wait longest_;
  Wait longest_in_all_;                              // with the time in which the clock stood still
  std::map<core::EventId, core::Instant> requests_;  // without an answer
  RequestWait longest_request_;                      // one that is given up is longer than any other
  std::uint64_t measured_ = 0;
  Skipped skipped_;
};

}  // namespace sim
