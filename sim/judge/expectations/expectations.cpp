#include "sim/judge/expectations/expectations.hpp"

#include <algorithm>

#include "sim/judge/facts/parts.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/rules.hpp"

namespace sim {

using core::kNobody;
using core::Member;

namespace {

std::string joined(const std::vector<std::string>& parts, const char* separator) {
  std::string text;
  for (const std::string& part : parts) text += (text.empty() ? "" : separator) + part;
  return text;
}

// Of one that was not violated: a violation has its own account, and must not stand beside a mark that it held.
Expectation named_invariant(const std::string& name, const EndedRun& run) {
  const Findings& findings = run.findings;
  const std::uint64_t times = findings.times_exercised(name);
  const bool needs_calm = rule_named(name).is_judged(judged::kWhenSettled);
  if (times == 0 && needs_calm &&
      std::ranges::count(run.facts.scenario.messages, MessageFate::kAll, &MessageFate::nth) > 0)
    return not_required(name, Exemption::bad_link, "an item of `messages` with `nth: all` left it no time");
  if (times == 0) return {name, false, "not exercised: nothing in the run concerns it"};
  return {name, true, "judged " + counted(times, "time") + ", violated 0 times"};
}

Expectation final_leader(const Expect::FinalLeader& wanted, const EndedRun& run) {
  const LeaderAnswer answer = ask_for_leader(wanted, run.facts);
  return {"final_leader", answer.held, answer.detail, answer.reason};
}

Expectation leader_within(Duration limit, const EndedRun& run) {
  const LivenessChecker& liveness = run.liveness;
  if (!liveness.any_majority())
    return {"leader_within", false, "there never was a connected majority", Reason::no_majority};
  if (run.facts.terms.all().empty()) return {"leader_within", false, "no node ever led", Reason::no_leader};
  const Duration longest = liveness.longest_leaderless();
  Expectation answer{"leader_within", longest <= limit,
                     "the longest time in which a connected majority had no leader was " + in_seconds(longest) +
                         ", from " + in_seconds(liveness.longest_from()) + " on; the limit is " + in_seconds(limit),
                     liveness.longest_from() == core::Instant{} ? Reason::late_at_start : Reason::late};
  answer.evidence.at = liveness.longest_from() + longest;
  return answer;
}

Expectation leader_changes(std::uint64_t allowed, const EndedRun& run) {
  const std::vector<Term>& terms = run.facts.terms.all();
  if (terms.empty()) return {"leader_changes", false, "no node ever led", Reason::no_leader};
  const std::uint64_t changes = terms.size() - 1;
  Expectation answer{"leader_changes", changes <= allowed,
                     "after the first leader, a node began to lead " + counted(changes, "time") + "; the limit is " +
                         std::to_string(allowed),
                     Reason::too_many};
  if (!answer.held) answer.evidence.at = terms[allowed + 1].from;
  return answer;
}

Expectation two_leaders_at_most(Duration limit, const EndedRun& run) {
  Expectation answer{.name = "two_leaders_at_most", .held = true, .detail = "no two running nodes led at once"};
  if (run.facts.terms.all().empty()) {
    answer.detail = "no node ever led";
    answer.judged = 0;
  }
  const std::optional<TwoLeaders> longest = longest_of(run.facts.running_leaders.overlaps(run.measured.end));
  if (!longest) return answer;
  answer.held = longest->length() <= limit;
  answer.detail = text_of(*longest, run.facts.scenario.group) + "; the limit is " + in_seconds(limit);
  answer.reason = Reason::late;
  answer.evidence.at = longest->from;
  return answer;
}

Expectation false_suspicions(std::uint64_t allowed, const EndedRun& run) {
  const std::vector<core::Record>& all = run.measured.detector.false_suspicions();
  Expectation answer{"false_suspicions", all.size() <= allowed,
                     "a running node was suspected " + counted(all.size(), "time"), Reason::too_many};
  if (!answer.held) {
    answer.detail +=
        ", first " + run.names.of(all[0].peer) + " by " + run.names.of(all[0].node) + " at " + in_seconds(all[0].at);
    answer.evidence.at = all[allowed].at;
  }
  answer.detail += "; the limit is " + std::to_string(allowed);
  return answer;
}

// The nodes that must deliver. Programs and servers that a fault has cut off from a majority cannot.
BitSet delivering_nodes(const GroupFacts& run) {
  if (node_traits(run.scenario).have_roles) return run.connectivity.live_nodes();
  const std::vector<GroupPart> parts = asked_parts(run);
  const auto size_of = [](const GroupPart& part) { return part.members.count(); };
  return parts.empty() ? BitSet{} : std::ranges::max(parts, {}, size_of).members;
}

// The run is too short, or its faults have left no event. Other rules catch nodes that do nothing.
Expectation without_early_event(const std::string& why) {
  return not_required("delivered", Exemption::settling, why);
}

// How far each live node has got in the observed order, beginning with those that are furthest behind.
void add_observed_progress(Expectation& answer, const EndedRun& run, const BitSet& live, core::Seq due) {
  std::map<core::Seq, BitSet> nodes_at;
  live.each([&](std::size_t node) {
    nodes_at[std::min(due, run.facts.history.reached(static_cast<Member>(node)))].insert(node);
  });
  for (const auto& [reached, nodes] : nodes_at) {
    const bool is_one = nodes.count() == 1;
    answer.detail += "; " + run.names.of(nodes) + (is_one ? " has " : " have ");
    answer.detail += std::to_string(reached) + " of " + counted(due, "event");
    if (reached == due) continue;
    const core::EventId missing = run.facts.history.facts(run.facts.history.first_after(reached)).id;
    answer.detail += (is_one ? ", and lacks " : ", and lack ") + run.names.of(missing) + " first";
    if (answer.evidence.events.empty()) answer.evidence.events = {missing};
  }
}

// The lines that were typed by then, and that nobody has delivered. A crash may lose those of its node.
std::vector<core::EventId> lost_lines(const GroupFacts& run, const BitSet& live, core::Instant latest) {
  std::vector<core::EventId> lost;
  run.history.accepted(latest, live).each([&](std::size_t index) {
    const EventFacts& event = run.history.facts(static_cast<EventIndex>(index));
    if (event.seq == 0 && event.submitted >= run.nodes.crashed_at(event.by)) lost.push_back(event.id);
  });
  return lost;
}

// A server that restarts need not print again what it has delivered.
Expectation observed_at_all(const EndedRun& run, core::Instant latest) {
  const BitSet live = delivering_nodes(run.facts);
  if (live.count() == 0) return {"delivered", false, "no node is live at the end", Reason::no_live_node};
  if (const std::vector<core::EventId> lost = lost_lines(run.facts, live, latest); !lost.empty())
    return {.name = "delivered",
            .detail = "nobody has delivered " + counted(lost.size(), "typed line") + ", the first " +
                      run.names.of(lost.front()),
            .reason = Reason::undelivered,
            .evidence = {.events = {lost.front()}}};
  core::Seq furthest = 0;
  live.each(
      [&](std::size_t node) { furthest = std::max(furthest, run.facts.history.reached(static_cast<Member>(node))); });
  const core::Seq due = std::min(furthest, run.facts.history.reached_by(latest));
  if (due == 0)
    return without_early_event("no node delivered an event by " + in_seconds(std::max(latest, core::Instant{})));
  BitSet behind;
  live.each([&](std::size_t node) {
    if (run.facts.history.reached(static_cast<Member>(node)) < due) behind.insert(node);
  });
  const std::string events = "the " + counted(due, "event") + " that any node had delivered by " + in_seconds(latest);
  if (behind.count() == 0) return {"delivered", true, counted(live.count(), "live node") + " delivered " + events};
  Expectation answer{"delivered", false, run.names.of(behind) + " did not deliver all of " + events,
                     Reason::undelivered};
  add_observed_progress(answer, run, live, due);
  return answer;
}

// The events accepted by then, except those that died with their node: it is stopped, and nobody has decided them.
// Where each node has an order of its own, an event is accepted alone, and stays away with its node.
BitSet deliverable(const EndedRun& run, const BitSet& live, core::Instant latest) {
  const History& history = run.facts.history;
  BitSet all;
  for (std::size_t node = 0; node < run.facts.scenario.group.size(); ++node) all.insert(node);
  BitSet held;
  live.each([&](std::size_t node) { held.add(history.held(static_cast<Member>(node))); });
  BitSet due;
  history.accepted(latest, all).each([&](std::size_t index) {
    const EventFacts& event = history.facts(static_cast<EventIndex>(index));
    const bool is_decided =
        history.orders_may_differ() ? held.has(index) : event.seq != 0 || event.acked != 0 || event.rejected_by != 0;
    if (live.has(event.by) || is_decided) due.insert(index);
  });
  return due;
}

Expectation delivered_all(const EndedRun& run) {
  const Scenario& scenario = run.facts.scenario;
  const core::Timing& timing = scenario.group.timing;
  const core::Instant latest = scenario.expect.overtime
                                   ? core::Instant{} + scenario.duration
                                   : run.measured.end - (timing.election_timeout + timing.hold_timeout);
  if (const auto halted = run.facts.electorate.halted())
    return not_required("delivered", Exemption::no_quorum, "the group halted by design at " + in_seconds(*halted));
  if (node_traits(scenario).are_observed && !judges_order(*scenario.test)) return observed_at_all(run, latest);
  const BitSet live = delivering_nodes(run.facts);
  const BitSet due = deliverable(run, live, latest);
  if (due.count() == 0 && scenario.test)
    return without_early_event("no event was accepted by " + in_seconds(std::max(latest, core::Instant{})));
  if (due.count() == 0)
    return {"delivered", false,
            "no event was accepted early enough: those of the last " + in_seconds(run.measured.end - latest) +
                " (election_timeout + hold_timeout) do not count, nor those that died with their node",
            Reason::no_event};
  std::vector<std::string> parts;
  Evidence evidence;
  live.each([&](std::size_t node) {
    const std::vector<EventIndex> open = run.facts.history.undecided(static_cast<Member>(node), due);
    if (open.empty()) return;
    if (parts.empty()) evidence.events = {run.facts.history.facts(open.front()).id};
    parts.push_back(run.names.of(static_cast<Member>(node)) + " lacks " + counted(open.size(), "event") +
                    ", the first " + run.names.of(run.facts.history.facts(open.front()).id));
  });
  if (live.count() == 0) return {"delivered", false, "no node is live at the end", Reason::no_live_node};
  if (!parts.empty())
    return {.name = "delivered", .detail = joined(parts, "; "), .reason = Reason::undelivered, .evidence = evidence};
  return {"delivered", true,
          counted(due.count(), "event") + " accepted by " + in_seconds(latest) + " decided at " +
              counted(live.count(), "live node")};
}

// Of an event of the scenario; 0: it was not accepted.
EventIndex index_of(std::uint32_t event, const EndedRun& run) {
  const bool accepted = event < run.planned.size() && run.planned[event].number != 0;
  return accepted ? run.facts.history.find(run.planned[event]) : EventIndex{0};
}

Expectation delivered_events(const EndedRun& run) {
  const BitSet live = run.facts.connectivity.live_nodes();
  if (live.count() == 0) return {"delivered", false, "no node is live at the end", Reason::no_live_node};
  for (const std::uint32_t event : run.facts.scenario.expect.delivered) {
    const PlannedEvent& planned = run.facts.scenario.events[event];
    const EventIndex index = index_of(event, run);
    if (index == 0)
      return {"delivered", false,
              planned.name + " was never submitted: " + run.names.of(planned.from) + " was stopped or refused it at " +
                  in_seconds(planned.at),
              Reason::not_accepted};
    BitSet lacking;
    live.each([&](std::size_t node) {
      if (run.facts.history.place(static_cast<Member>(node), index) == 0) lacking.insert(node);
    });
    if (lacking.count() == 0) continue;
    const EventFacts& facts = run.facts.history.facts(index);
    const bool rejected = facts.rejected_by != 0;
    return {.name = "delivered",
            .detail = planned.name + " (" + run.names.of(facts.id) + ") was " +
                      (rejected ? "rejected" : "not delivered at " + run.names.of(lacking)),
            .reason = rejected ? Reason::rejected : Reason::undelivered,
            .evidence = {.events = {facts.id}}};
  }
  return {"delivered", true,
          counted(run.facts.scenario.expect.delivered.size(), "event") + " delivered at " +
              counted(live.count(), "live node")};
}

Expectation completed_all(const EndedRun& run) {
  const core::Instant latest = run.measured.end - run.facts.scenario.expect.settle;
  if (const auto halted = run.facts.electorate.halted())
    return not_required("completed", Exemption::no_quorum, "the group halted by design at " + in_seconds(*halted));
  if (!run.liveness.ended_settled() || !run.facts.connectivity.any_majority())
    return not_required("completed", run.facts.connectivity.any_majority() ? Exemption::settling : Exemption::no_quorum,
                        "the run does not end in a settled period with a connected majority");
  const DispatchChecker::Account account = run.dispatch.account(latest);
  if (account.acknowledged == 0)
    return {"completed", false, "no crash was acknowledged by " + in_seconds(latest), Reason::no_event};
  const std::string all = std::to_string(account.acknowledged) + (account.acknowledged == 1 ? " crash" : " crashes") +
                          " acknowledged by " + in_seconds(latest);
  if (account.open.empty()) return {"completed", true, all + ", all completed"};
  return {"completed", false,
          std::to_string(account.open.size()) + " of " + all + " not completed, the first " + account.open.front(),
          Reason::undelivered};
}

// For each two neighbours in `order`: the nodes that have delivered both, and those of them that did so the other way
// round.
Expectation order(const EndedRun& run) {
  std::vector<std::string> parts;
  bool held = true;
  Reason reason{};
  Evidence evidence;
  const std::vector<std::uint32_t>& wanted = run.facts.scenario.expect.order;
  for (std::size_t i = 0; i + 1 < wanted.size(); ++i) {
    const EventIndex first = index_of(wanted[i], run), second = index_of(wanted[i + 1], run);
    BitSet both, wrong;
    for (std::size_t node = 0; node < run.facts.scenario.group.size() && first != 0 && second != 0; ++node) {
      const core::Seq a = run.facts.history.place(static_cast<Member>(node), first);
      const core::Seq b = run.facts.history.place(static_cast<Member>(node), second);
      if (a == 0 || b == 0) continue;
      both.insert(node);
      if (a > b) wrong.insert(node);
    }
    const bool fails_first = held && (both.count() == 0 || wrong.count() > 0);
    held = held && !fails_first;
    for (const EventIndex event : {first, second})
      if (fails_first && event != 0) evidence.events.push_back(run.facts.history.facts(event).id);
    if (fails_first) reason = both.count() == 0 ? Reason::undelivered : Reason::wrong_order;
    const std::string pair =
        run.facts.scenario.events[wanted[i]].name + " before " + run.facts.scenario.events[wanted[i + 1]].name;
    parts.push_back(both.count() == 0    ? "no node has delivered both, " + pair
                    : wrong.count() == 0 ? pair + " at " + counted(both.count(), "node")
                                         : "not " + pair + " at " + run.names.of(wrong));
  }
  return {.name = "order", .held = held, .detail = joined(parts, "; "), .reason = reason, .evidence = evidence};
}

}  // namespace

std::vector<std::string> rules_without_case(const Expect& expect, const Judgement& judgement) {
  std::vector<std::string> untested;
  std::ranges::copy_if(expect.judged, std::back_inserter(untested), counts_cases);  // each run tests the others
  for (const RuleAccount& rule : judgement.rules)
    if (rule.status() != RuleAccount::Status::untested) std::erase(untested, rule.name);
  return untested;
}

void demand_judged(const Expect& expect, Judgement& judgement) {
  if (expect.judged.empty()) return;
  const std::vector<std::string> untested = rules_without_case(expect, judgement);
  Expectation answer{"judged", untested.empty(), "the run has tested " + joined(expect.judged, ", ")};
  if (!answer.held) {
    answer.reason = Reason::no_case;
    answer.subject = joined(untested, ", ");
    answer.detail = "nothing in the run has tested " + answer.subject +
                    ", so a pass would not show that it holds. If correct nodes give it no case here, make the run "
                    "longer, or remove it from `expect.judged`";
  }
  judgement.passed = judgement.passed && answer.held;
  judgement.rules.push_back(answer.account());
  judgement.expectations.push_back(std::move(answer));
}

Expectation expected_violations(const std::vector<std::string>& names, const Findings& findings) {
  bool held = true;
  std::vector<std::string> parts, missing;
  for (const std::string& name : names) {
    const std::uint64_t count = findings.count(name);
    held = held && count > 0;
    if (count == 0) missing.push_back(name);
    parts.push_back(name + (count == 0 ? " was not violated, though the scenario expects it"
                                       : " violated " + counted(count, "time")));
  }
  return {.name = "violations", .held = held, .detail = joined(parts, "; "), .subject = joined(missing, " ")};
}

std::vector<Expectation> evaluate(const EndedRun& run, const std::vector<std::string>& fault_problems) {
  const Expect& expect = run.facts.scenario.expect;
  std::vector<Expectation> answers;
  if (!expect.all_invariants) {
    for (const std::string& name : expect.invariants)
      if (run.findings.count(name) == 0) answers.push_back(named_invariant(name, run));
  }
  if (!expect.violations.empty()) answers.push_back(expected_violations(expect.violations, run.findings));
  if (expect.final_leader) answers.push_back(final_leader(*expect.final_leader, run));
  if (!expect.leader_at.empty()) answers.push_back(run.measured.leader_times.answer());
  if (expect.leader_within) answers.push_back(leader_within(*expect.leader_within, run));
  if (expect.leader_changes) answers.push_back(leader_changes(*expect.leader_changes, run));
  if (expect.two_leaders_at_most) answers.push_back(two_leaders_at_most(*expect.two_leaders_at_most, run));
  if (expect.suspected_within) answers.push_back(run.measured.silences.answer(*expect.suspected_within));
  if (expect.false_suspicions) answers.push_back(false_suspicions(*expect.false_suspicions, run));
  if (expect.acked_within) answers.push_back(run.measured.ack_times.answer(run.liveness));
  if (expect.available_within) answers.push_back(run.measured.availability.answer());
  if (expect.delivered_all) answers.push_back(delivered_all(run));
  if (!expect.delivered.empty()) answers.push_back(delivered_events(run));
  if (expect.completed_all) answers.push_back(completed_all(run));
  add_count_answers(run.facts.scenario, run.measured.counts, run.measured.sent, answers);
  if (!expect.order.empty()) answers.push_back(order(run));
  const bool held = fault_problems.empty();
  if (!run.facts.scenario.faults.empty() && (held || std::ranges::count(expect.tolerated, kMissedFault) == 0)) {
    answers.push_back({"faults", held, held ? "every fault found its target" : joined(fault_problems, "; ")});
  }
  return answers;
}

}  // namespace sim
