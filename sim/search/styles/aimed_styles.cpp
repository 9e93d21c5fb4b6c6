// Styles whose faults wait for a message, an answer or a log line. What a node does just then is what faults at
// drawn times hardly reach.
#include <array>

#include "sim/scenario/mean_latency.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/scenario/workloads.hpp"
#include "sim/search/styles/collisions.hpp"
#include "sim/search/styles/troubles.hpp"

namespace sim {
namespace {

When rare_message(Draft& draft, const Moment& message, bool sent) {
  When when = message.when;
  if (sent) when.kind = core::Kind::send;
  if (draft.out.servers) when.after = draft.begin;
  return when;
}

bool may_write_fresh_keys(const Draft& draft) {
  return !draft.has_fixed_load() && has_model(draft.out.test->test, DataModel::registers);
}

// A later write may hide a lost one, so these clients write each key once.
void write_fresh_keys(Draft& draft) {
  Collisions writes{draft, draft.timeout / 100};
  for (Duration at = draft.begin; at < draft.until; at = at + draft.timeout / (draft.nodes() == 1 ? 3 : 2))
    for (Member node = 0; node < draft.nodes(); ++node) writes.add(at, {node});
  writes.end();
}

}  // namespace

Target one_or_all(Draft& draft) {
  return draft.random.one_in(2) ? everybody() : struck_node();
}

// A run with faults has fewer than the probe.
When some_occurrence(Draft& draft, const Moment& moment) {
  When when = moment.when;
  when.after = draft.begin;
  when.nth = 1 + draft.random.below(1 + (moment.count / 2));
  return when;
}

void strike(Draft& draft, When when) {
  const bool may_isolate = draft.allows(FaultKind::partition) && draft.nodes() > 1;
  when.plus = draft.short_delay();
  const Duration lasts = draft.random.span(draft.timeout, draft.timeout * 3);
  if (!allowed_of(draft, {Trouble::hanging_disk}).empty() && draft.random.one_in(8))
    add_trouble(draft, Trouble::hanging_disk, struck_node(), when, lasts);
  else if (draft.may_stop() && (!may_isolate || !draft.random.one_in(3)))
    draft.add_stop(when, one_or_all(draft));
  else if (draft.allows(FaultKind::pause) && (!may_isolate || draft.random.one_in(4)))
    draft.add(when, Pause{struck_node()}, lasts);
  else if (may_isolate)
    draft.add(when, Isolate{struck_node()}, lasts);
}

// As soon as one node is cut off, the one before is back. So each gets a little done, and leaves it unfinished.
void draw_chase(Draft& draft) {
  draft.last_for(8);
  const Moment& message = draft.rare(draft.search.probe.messages);
  When when = rare_message(draft, message, draft.random.one_in(4));
  if (observes_leaders(draft.out)) {
    when = {.kind = core::Kind::log, .plus = {}, .after = draft.begin, .log = draft.out.observe.leader};
    draft.add(At{draft.begin}, Isolate{current_leader()}, draft.timeout * 4);
  }
  const Duration latency = mean_of(draft.out.network.latency);
  const bool at_once = draft.random.one_in(3);
  for (std::int64_t left = draft.random.between(4, 8); left > 0; --left, ++when.nth) {
    when.plus = at_once ? Duration{} : draft.between(latency * 3, latency * 9);
    draft.add(when, HealAll{});
    draft.add(when, Isolate{struck_node()}, draft.timeout * 4);
  }
}

// A leader works for a while, the second gets nothing out, and the third has about a heartbeat to spread what the first
// has left.
void draw_succession(Draft& draft) {
  constexpr std::uint64_t kLeaders = 9;
  draft.last_for(8);
  write_fresh_keys(draft);
  const std::array terms{draft.timeout * 3 / 4, Duration{}, draft.timeout / 12};
  When elected{.kind = core::Kind::log, .plus = {}, .after = draft.begin, .log = draft.out.observe.leader};
  draft.add(At{draft.begin}, Isolate{current_leader()}, draft.timeout * 4);
  for (; elected.nth <= kLeaders; ++elected.nth) {
    elected.plus = terms.at((elected.nth - 1) % terms.size());
    draft.add(elected, HealAll{});
    draft.add(elected, Isolate{struck_node()}, draft.timeout * 4);
  }
}

// Mostly, two nodes do not hear each other, and both turn to a third.
void draw_stops_at_messages(Draft& draft) {
  draft.last_for(4);
  const std::vector<Member> ends = draft.shuffled_nodes();
  if (draft.allows(FaultKind::partition) && !draft.random.one_in(4))
    draft.add(At{draft.out.servers ? draft.begin : Duration{}}, Cut{only(ends[0]), only(ends[1]), true});
  const Moment& message = draft.rare(draft.search.probe.messages);
  When when = rare_message(draft, message, !draft.random.one_in(4));
  for (std::int64_t left = draft.random.between(2, 4); left > 0; --left) {
    when.plus = draft.short_delay();
    draft.add_stop(when, struck_node(), Duration::ms(20));
    when.nth += 1 + draft.random.below(1 + (message.count / 4));
  }
}

// A slow disk widens the moment.
void draw_stops_at_answers(Draft& draft) {
  draft.last_for(8);
  const Moments& answers = draft.search.probe.answers;
  const bool fresh_keys = draft.turn % 2 == 0 && may_write_fresh_keys(draft);
  if (!allowed_of(draft, {Trouble::slow_disk}).empty() && draft.random.one_in(3))
    draft.add(At{draft.begin}, DiskFault{DiskFault::What::slow, everybody()});
  for (Duration at = draft.begin + draft.random.span({}, draft.timeout); at < draft.until;
       at = at + draft.random.span(draft.timeout * 3, draft.timeout * 4)) {
    When when = answers[draft.random.below(answers.size())].when;
    if (fresh_keys) when.type = "write_ok";
    when.after = at;
    draft.add_stop(when, draft.random.one_in(4) ? struck_node() : everybody());
  }
  if (fresh_keys) write_fresh_keys(draft);
}

// Many lines need some trouble first.
void draw_faults_at_lines(Draft& draft) {
  draft.last_as_given();
  if (draft.nodes() > 1 && draft.allows(FaultKind::partition) && draft.random.one_in(2))
    draft.add(At{draft.begin}, Isolate{draft.minority()}, draft.timeout * 3);
  for (int left = 4; left > 0; --left) strike(draft, some_occurrence(draft, draft.rare(draft.search.probe.lines)));
}

}  // namespace sim
