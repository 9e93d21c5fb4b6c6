// When nodes certainly do not run, as far as the file alone tells: they have crashed or are paused by name, or have not
// joined yet. Whatever depends on the run (`crash: leader`, `when` ...) is never certain.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace sim {

// Faults strike before everything else of an instant, so `from` is included and `to` is not.
struct Downtime {
  Duration from;
  Duration to;  // Duration::forever(): it never runs again
  enum class Why : std::uint8_t { crashed, paused, joins_later } why = Why::crashed;
};

// Finds the downtimes of a node when it is first asked for. REQUIRES: the scenario outlives it.
class Downtimes {
 public:
  explicit Downtimes(const Scenario& scenario);

  // The downtime in which this moment lies.
  [[nodiscard]] std::optional<Downtime> at(Member member, Duration moment) const;
  // The same for a fault that strikes then: what other faults begin in that moment does not count.
  [[nodiscard]] std::optional<Downtime> before_fault(Member member, Duration moment, bool with_pauses) const;

 private:
  [[nodiscard]] std::optional<Downtime> find(Member member, Downtime::Why why, Duration begun_by,
                                             Duration moment) const;

  const Scenario& scenario_;
  Duration calm_ = Duration::forever();                                              // after it no fault strikes
  mutable std::map<std::pair<Member, Downtime::Why>, std::vector<Downtime>> known_;  // begins and ends ascend
};

// "n3 is down from 10s to 20s", "n3 joins only at 20s"
std::string describe(const Downtime& downtime, const std::string& name);

// The fault may concern the node: by its name, or by a word that means it at that time.
bool may_mean(const Target& target, Member member);
// It does, whatever happens in the run.
bool surely_means(const Target& target, Member member);

// The first moment from `from` on at which the trigger can fire; forever(): there is none.
Duration next_strike(const Trigger& trigger, Duration from);

}  // namespace sim
