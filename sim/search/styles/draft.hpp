// A run while a style draws it, and what all styles draw from.
#pragma once

#include "sim/search/random/random.hpp"
#include "sim/search/styles/search.hpp"

namespace sim {

inline Target everybody() {
  return {{.who = Atom::Who::all}};
}
inline Target current_leader() {
  return {{.who = Atom::Who::leader}};
}
inline Target struck_node() {
  return {{.who = Atom::Who::it}};
}
inline Target only(Member member) {
  return {{.who = Atom::Who::member, .member = member}};
}

// Of all nodes. No value: none may be stopped.
std::optional<Crash> gentlest_stop(const FaultKinds& kinds);

// Not if the file's commands may be what forms the group: nobody would repeat them.
bool may_disturb_first_start(const ProgramSearch& search);

struct Draft {
  const ProgramSearch& search;
  Random random;
  Scenario out;
  std::uint64_t turn = 0;   // how many lower seeds have had this style
  bool is_largest = false;  // of the absences or floods
  Duration timeout = search.probe.timeout;
  Duration begin{}, until{};  // of its faults

  [[nodiscard]] bool allows(FaultKind kind) const { return search.kinds.contains(kind); }
  [[nodiscard]] bool may_stop() const { return gentlest_stop(search.kinds).has_value(); }
  [[nodiscard]] std::size_t nodes() const { return out.group.size(); }
  // The file says when each request is made, so the faults must fall there.
  [[nodiscard]] bool has_fixed_load() const;

  [[nodiscard]] bool is_supervised() const;  // servers that end are started again

  void begin_at_first_start();           // REQUIRES: may_disturb_first_start()
  void last_for(std::int64_t timeouts);  // sets `until`
  void last_as_given();
  void add(Trigger trigger, Action action, std::optional<Duration> lasts = {}) {
    out.faults.push_back({.trigger = std::move(trigger), .action = std::move(action), .lasts = lasts});
  }
  // A crash, a loss of power or a SIGTERM. Most are over before the others notice. REQUIRES: may_stop().
  void add_stop(Trigger trigger, Target who, std::optional<Duration> lasts = {});

  Duration between(Duration least, Duration most);  // in whole microseconds
  Member any_node() { return static_cast<Member>(random.below(nodes())); }
  std::vector<Member> shuffled_nodes();
  Target some_nodes(std::size_t most);
  Target minority();  // one node, or several that are less than half; often the leader, if that is known
  const Moment& rare(const Moments& moments);  // the likelier, the rarer. REQUIRES: there is one
  Duration short_delay();                      // none, within a sync, or up to a few round trips
};

// The styles; search.cpp says when each can be used.
void draw_variation(Draft& draft);
void draw_chain(Draft& draft);
void draw_overlaps(Draft& draft);
void draw_absence(Draft& draft);
void draw_flood(Draft& draft);
void draw_first_start(Draft& draft);
void draw_pauses(Draft& draft);
void draw_operations(Draft& draft);
void draw_chase(Draft& draft);
void draw_succession(Draft& draft);
void draw_stops_at_messages(Draft& draft);
void draw_stops_at_answers(Draft& draft);
void draw_faults_at_lines(Draft& draft);
void draw_stops_at_calls(Draft& draft);
void draw_faults_in_saves(Draft& draft);
void draw_shifts(Draft& draft);
void draw_stale_saves(Draft& draft);
void draw_disk_errors(Draft& draft);
void draw_damage(Draft& draft);
void draw_race(Draft& draft);
void draw_bridge(Draft& draft);
void draw_rotation(Draft& draft);
void draw_pursuit(Draft& draft);
void draw_short_run(Draft& draft);

// Requests cost most of a server's run, so there are fewer while no fault begins or ends.
void thin_load(Draft& draft);
// For nodes that call save_later(): in some runs, disks are slow from the start to the calm.
void slow_down_saves(Draft& draft);
Target one_or_all(Draft& draft);                           // the struck node, or all
When some_occurrence(Draft& draft, const Moment& moment);  // one of its records after `begin`
// Stops, isolates or pauses the node of that record.
void strike(Draft& draft, When when);
// After the faults, one node gets the best chance to lead, so that the last reads show what it has.
void favour(Draft& draft, Member node);

}  // namespace sim
