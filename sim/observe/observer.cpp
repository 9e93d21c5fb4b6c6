#include "sim/observe/observer.hpp"

#include <charconv>

#include "core/base/bad_input.hpp"
#include "sim/check/names.hpp"
#include "sim/text/excerpt.hpp"

namespace sim {
namespace {

void report(Member node, core::Details details, core::Effects& out) {
  out.fact({.kind = core::Kind::violation, .node = node}, std::move(details));
}

std::string in_quotes(const std::string& line) {
  return "'" + tools::cut(line, 120) + "'";
}

}  // namespace

Observer::Observer(const Scenario& scenario)
    : scenario_{scenario},
      leader_{"leader", scenario.servers->observe.leader, {"epoch"}},
      follower_{"follower", scenario.servers->observe.follower},
      deliver_{"deliver", scenario.servers->observe.deliver, {"seq", "event", "text"}},
      deliveries_{scenario.group.size()} {
  if (deliver_.given() && !deliver_.has_group("event") && !deliver_.has_group("text"))
    throw tools::BadInput(deliver_.description() +
                          " does not capture what is delivered; add a group such as (?<event>.*)");
  for (const auto& [name, from, until] : scenario.servers->observe.exclusive)
    states_.push_back({name, {"exclusive." + name + ".from", from}, {"exclusive." + name + ".until", until}});
}

bool Observer::judges() const {
  return deliver_.given() || !states_.empty() || (leader_.given() && !cannot_judge_leaders());
}

std::vector<RuleAccount> Observer::accounts() const {
  std::vector<RuleAccount> rules;
  if (leader_.given() && leader_.has_group("epoch"))
    rules.push_back({"epoch_leader", leader_.matched_lines()});
  else if (leader_.given())
    rules.push_back({"two-leaders", follower_.given() ? leader_.matched_lines() : 0});
  if (deliver_.given() && deliver_.has_group("seq")) rules.push_back({"no_gap", deliver_.matched_lines()});
  if (deliver_.given() && deliver_.has_group("event")) rules.push_back({"integrity", deliver_.matched_lines()});
  if (!states_.empty()) rules.push_back({"exclusive"});
  for (const State& state : states_) rules.back().judged += state.from.matched_lines();
  return rules;
}

void Observer::on_line(core::Instant now, Member node, const std::string& line, core::Effects& out) {
  ++lines_;
  if (leader_.matches(line))
    on_leader(now, node, out);
  else if (follower_.matches(line))
    on_follower(now, node, out);
  if (deliver_.matches(line)) {
    const std::optional<std::string> event = deliver_.group("event");
    deliveries_.on_delivery(node, event.value_or(deliver_.group("text").value_or("")), event.has_value(),
                            number_in(deliver_, "seq", node, out), out);
  }
  for (State& state : states_) on_state(now, node, state, line, out);
}

std::optional<std::uint64_t> Observer::number_in(const Pattern& pattern, const char* group, Member node,
                                                 core::Effects& out) const {
  const std::optional<std::string> text = pattern.group(group);
  if (!text) return std::nullopt;
  const bool hexadecimal = text->starts_with("0x");
  std::int64_t number = -1;
  const char* const end = text->data() + text->size();
  if (std::from_chars(text->data() + (hexadecimal ? 2 : 0), end, number, hexadecimal ? 16 : 10).ptr == end &&
      number >= 0)
    return number;
  report(node,
         {"not-a-number", pattern.description() + " captures " + in_quotes(*text) + " as " + group + " at " +
                              name_of(node) + "; capture only digits"},
         out);
  return std::nullopt;
}

// Without epochs, leaderships are numbered as they begin. If nothing tells when one ends, the next one does.
void Observer::on_leader(core::Instant now, Member node, core::Effects& out) {
  const std::optional<core::Epoch> epoch = number_in(leader_, "epoch", node, out);
  const auto known = leaders_.find(node);
  if (known != leaders_.end() && (!epoch || *epoch == known->second.epoch)) return;
  if (cannot_judge_leaders() && !leaders_.empty()) on_follower(now, leaders_.begin()->first, out);
  leaderships_ = epoch ? std::max(leaderships_, *epoch) : leaderships_ + 1;
  leaders_[node] = {epoch.value_or(leaderships_), now};
  out.fact({.kind = core::Kind::role, .role = core::Role::leader, .node = node, .epoch = leaders_[node].epoch});
}

void Observer::on_follower(core::Instant now, Member node, core::Effects& out) {
  if (!leaders_.contains(node)) return;
  check_overlap(now, node);
  out.fact({.kind = core::Kind::role, .role = core::Role::follower, .node = node, .epoch = leaders_[node].epoch});
  leaders_.erase(node);
}

void Observer::on_state(core::Instant now, Member node, State& state, const std::string& line, core::Effects& out) {
  if (state.until.matches(line)) state.holders.erase(node);
  if (!state.from.matches(line) || state.holders.contains(node)) return;
  if (!state.holders.empty()) {
    const auto& [other, holder] = *state.holders.begin();
    report(
        node,
        {.text = "exclusive",
         .detail = name_of(node) + " enters the state " + state.name + " (" + in_quotes(line) + "), in which " +
                   name_of(other) + " has been since " + in_seconds(holder.since) + " (" + in_quotes(holder.line) + ")",
         .fact = state.name},
        out);
  }
  state.holders[node] = {now, line};
}

// The node stops running as a leader, if it was one.
void Observer::check_overlap(core::Instant now, Member leader) {
  if (!leaders_.contains(leader) || !follower_.given() || leader_.has_group("epoch")) return;
  const Duration allowed = scenario_.servers->observe.handover;
  const core::Instant own = std::exchange(leaders_[leader].runs_since, core::Instant::never());
  for (const auto& [other, rival] : leaders_) {
    const core::Instant since = std::max(own, rival.runs_since);
    if (now - since <= allowed) continue;
    overlaps_.push_back(
        {leader,
         {.text = "two-leaders",
          .detail = name_of(leader) + " and " + name_of(other) + " both lead from " + in_seconds(since) + " to " +
                    in_seconds(now) + "; a handover may take " + in_seconds(allowed),
          .happened = since + allowed}});
  }
}

void Observer::on_crash(core::Instant now, Member node) {
  check_overlap(now, node);
  leaders_.erase(node);
  for (State& state : states_) state.holders.erase(node);
  deliveries_.on_crash(node);
}

// A paused leader cannot step down. A paused node stays in its exclusive states, as the holder of a lock does.
void Observer::on_pause(core::Instant now, Member node, bool paused) {
  if (paused) return check_overlap(now, node);
  if (leaders_.contains(node)) leaders_[node].runs_since = now;
}

void Observer::end(core::Instant now, core::Effects& out) {
  for (const auto& [node, leader] : leaders_) check_overlap(now, node);
  for (const auto& [node, overlap] : overlaps_) report(node, overlap, out);
  std::vector<const Pattern*> patterns{&leader_, &follower_, &deliver_};
  for (const State& state : states_) patterns.insert(patterns.end(), {&state.from, &state.until});
  for (const Pattern* pattern : patterns)
    if (pattern->given() && pattern->matched_lines() == 0)
      report(0,
             {.text = "pattern-unmatched",
              .detail = pattern->description() + " matches nothing in " + counted(lines_, "line") +
                        " of output, so it has judged nothing; --store DIR keeps the output",
              .fact = pattern->description()},
             out);
}

}  // namespace sim
