// The events that one member has accepted and not decided, and the clock against which they wait. The clock runs while
// the member is judged, and is never set back. A member decides its events in order, so only the oldest can be overdue.
#pragma once

#include <algorithm>
#include <deque>
#include <optional>
#include <vector>

#include "sim/judge/deadlines/time_limits.hpp"
#include "sim/judge/facts/history.hpp"
#include "sim/judge/verdict/exemptions.hpp"

namespace sim {

// How long an event may wait: see TimeLimits. Beyond the first second, these are the exemptions `transfer` and
// `lost_message`.
struct Allowance {
  core::Duration bound, transfer, repeats;

  [[nodiscard]] core::Duration sum() const { return bound + transfer + repeats; }
};

// What the events of one member would be allowed now.
struct Allowances {
  const TimeLimits& limits;
  const WellQuorum& speed;
  Volume ahead;         // of its newest event, that one included
  core::Duration busy;  // for so long the links are, in any case

  // Of the event behind which the member's later events have this volume.
  Allowance operator()(Volume behind) const {
    return {.bound = TimeLimits::of_event(speed),
            .transfer = std::max(limits.of_transfer(speed, ahead - behind), busy),
            .repeats = limits.of_repeats(speed)};
  }
};

struct WaitingEvent {
  EventIndex event = 0;
  Volume volume;
  std::vector<EventIndex> causes;
  Allowance allowed;
  core::Duration began;  // by the member's clock
  bool reported = false;
};

class WaitingEvents {
 public:
  // REQUIRES: the history outlives it.
  WaitingEvents(const History& history, core::Duration hold_timeout)
      : history_{&history}, hold_timeout_{hold_timeout} {}

  void add(WaitingEvent event);
  // The event is decided. Returns false if it was not waiting.
  bool remove(EventIndex event);
  // A snapshot has decided events, without an `ack`.
  void remove_decided(core::Member member);
  // Nobody waits for the events any longer, but later ones will queue behind them.
  void on_crash();
  // A new leader gets everything again, and holds events back anew.
  void on_new_leader(const Allowances& allowances);
  // The quorum has changed. No event has less time than it would get now.
  void on_new_quorum(const Allowances& allowances);
  // An event that takes so long on the links may get ahead of the recent ones that were accepted since then.
  void on_overtaken(core::Duration transfer, core::Instant since);
  // To be called when a cause may have been decided.
  void check_causes();

  // Time passes in which the member is not exempt. Books what its events use of their own exemptions, divided by
  // `members`.
  void run(core::Duration time, JudgedTime& times, std::int64_t members);
  // The oldest event if it is overdue, once for each time without progress; else null.
  const WaitingEvent* take_overdue();

  // Under which the oldest event waits now; none if it needs none, or is overdue.
  [[nodiscard]] std::optional<Exemption> exemption() const;
  [[nodiscard]] core::Duration waited(const WaitingEvent& event) const { return clock_ - event.began; }
  [[nodiscard]] bool empty() const { return events_.empty(); }
  [[nodiscard]] bool lacks_cause() const { return lacking_ > 0; }
  [[nodiscard]] Volume volume() const { return volume_; }
  // Of the undecided events, those that the member can have sent ahead.
  [[nodiscard]] Volume sent_ahead() const;

 private:
  [[nodiscard]] bool is_undecided(EventIndex event) const;
  [[nodiscard]] core::Duration due() const;
  void pop_oldest();

  const History* history_;
  core::Duration hold_timeout_;
  std::deque<WaitingEvent> events_;
  std::vector<WaitingEvent> orphans_;  // from before a crash, until a later event is decided
  Volume volume_;                      // of both
  core::Duration clock_;
  core::Duration earliest_due_;  // an event is not due before the one that it has waited behind
  std::int64_t lacking_ = 0;     // how many of the oldest event and the orphans lack a cause
  core::Duration held_;          // for how long
};

}  // namespace sim
