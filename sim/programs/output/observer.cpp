#include "sim/programs/output/observer.hpp"

#include <algorithm>
#include <charconv>

#include "core/base/bad_input.hpp"
#include "sim/base/text/excerpt.hpp"
#include "sim/base/text/words.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/judge/verdict/verdict.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/pattern_rules.hpp"

namespace sim {
namespace {

void report(Member node, core::Details details, core::Effects& out) {
  out.fact({.kind = core::Kind::violation, .node = node}, std::move(details));
}

std::string in_quotes(const std::string& line) {
  return "'" + tools::cut(line, 120) + "'";
}

bool carries_messages(Network& network, Member from, Member to) {
  return network.open(from, to) && network.model(from, to).model.loss_ppm < kTotalLoss;
}

}  // namespace

Observer::Observer(const Scenario& scenario, Network* network)
    : scenario_{scenario},
      network_{network},
      leader_{"observe.leader", scenario.observe.leader, scenario.group, {"epoch", "leader"}},
      follower_{"observe.follower", scenario.observe.follower, scenario.group},
      deliver_{"observe.deliver", scenario.observe.deliver, scenario.group, {"seq", "event", "text"}},
      deliveries_{scenario.group.size()},
      line_rules_{scenario},
      numbers_{scenario},
      knows_followers_{scenario.observe.knows_followers()},
      silences_nodes_{any_fault(scenario, effect::kMayStop | effect::kPause | effect::kCloseLinks)},
      followed_(scenario.group.size(), core::kNobody) {
  if (deliver_.given() && !deliver_.has_group("event") && !deliver_.has_group("text"))
    throw tools::BadInput(deliver_.description() +
                          " does not capture what is delivered; add a group such as (?<event>.*)");
  for (const auto& [name, from, until] : scenario.observe.exclusive)
    states_.push_back({name,
                       {"observe.exclusive." + name + ".from", from, scenario.group},
                       {"observe.exclusive." + name + ".until", until, scenario.group}});
}

std::vector<RuleAccount> Observer::accounts() const {
  std::vector<RuleAccount> rules;
  const bool may_miscount = !ambiguous_leader_.empty() || unknown_leader_ == "0";
  const std::size_t claims = claimed_.empty() || may_miscount ? 0 : leader_.matched_lines();
  if (leader_.given() && leader_.has_group("epoch"))
    rules.push_back({"epoch_leader", claims});
  else if (leader_.given() && forbids_rivals())
    rules.push_back({"two-leaders", knows_followers_ ? claims : 0});
  if (deliver_.given() && deliver_.has_group("seq")) rules.push_back({"no_gap", deliver_.matched_lines()});
  if (deliver_.given() && (deliver_.has_group("event") || types_events(scenario_)))
    rules.push_back({"integrity", deliver_.has_group("event") ? deliver_.matched_lines() : deliveries_.of_typed()});
  if (types_events(scenario_) && is_listed(scenario_.expect.judged, "fifo"))
    rules.push_back({"fifo", deliveries_.of_typed()});
  if (!states_.empty()) rules.push_back({"exclusive"});
  for (const State& state : states_) rules.back().judged += state.from.matched_lines();
  line_rules_.add_accounts(rules);
  return rules;
}

bool Observer::on_line(core::Instant now, Member node, const std::string& line, core::Effects& out) {
  ++lines_;
  line_rules_.on_line(node, line, out);
  const bool of_leader = leader_.matches(line, node), of_role = of_leader || follower_.matches(line, node);
  const Member named = of_leader ? leader_named_by(node) : core::kNobody;
  if (named == node)
    on_leader(now, node, line, out);
  else if (of_role)
    on_follower(now, node, out);
  if (of_leader && leader_.has_group("leader") && std::exchange(followed_[node], named) != named)
    out.fact({.kind = core::Kind::leader, .node = node, .peer = named});
  const bool delivers = deliver_.matches(line, node);
  if (delivers) {
    const std::optional<std::string> event = deliver_.group("event");
    deliveries_.on_delivery(node, event.value_or(deliver_.group("text").value_or("")), event.has_value(),
                            number_in(deliver_, "seq", node, out), out);
  }
  bool enters = false;
  for (State& state : states_) enters |= on_state(now, node, state, line, out);
  const bool of_peer = suspicions_.on_line(node, line, out);
  const bool is_read = of_role || of_peer || delivers || enters;
  const bool awaits_suspicion =
      suspicions_.pattern().given() && suspicions_.pattern().matched_lines() == 0 && silences_nodes_;
  if (!is_read && (awaits_suspicion || !unmatched_patterns().empty())) common_lines_.add(line);
  return is_read;
}

std::string Observer::on_input(core::Instant now, Member node, const std::string& line, core::Effects& out) {
  if (line.find(kEventPlaceholder) != std::string::npos) return deliveries_.on_typed(node, line, deliver_.given(), out);
  if (now > core::Instant{}) ++plain_inputs_;
  return line;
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

Member Observer::leader_named_by(Member node) {
  const std::optional<std::string> text = leader_.group("leader");
  if (!text) return node;
  const Member named = numbers_.node_called(*text);
  if (numbers_.is_ambiguous(*text)) ambiguous_leader_ = *text;
  if (named != core::kNobody) named_.insert(named);
  const bool means_nobody = text->starts_with('-') || *text == "None" || *text == "null";
  if (named == core::kNobody && !means_nobody && unknown_leader_.empty()) unknown_leader_ = *text;
  return named;
}

// Without epochs, leaderships are numbered as they begin. If nothing tells when one ends, the newest counts.
void Observer::on_leader(core::Instant now, Member node, const std::string& line, core::Effects& out) {
  const std::optional<core::Epoch> epoch = number_in(leader_, "epoch", node, out);
  if (const auto known = leaders_.find(node); known != leaders_.end()) {
    const core::Epoch own = known->second.epoch;
    if (own == epoch.value_or(cannot_judge_leaders() ? leaderships_ : own)) return;
  }
  leaderships_ = epoch ? std::max(leaderships_, *epoch) : leaderships_ + 1;
  leaders_[node] = {epoch.value_or(leaderships_), line};
  running_.set(node, !paused_.contains(node), now);
  claimed_.insert(node);
  oust_leaders_for(node);
  out.fact({.kind = core::Kind::role, .role = core::Role::leader, .node = node, .epoch = leaders_[node].epoch});
}

bool Observer::reaches_majority(Member node) const {
  const std::size_t size = scenario_.group.size();
  std::size_t reached = 0;
  for (Member peer = 0; peer < size; ++peer)
    if (peer == node || (carries_messages(*network_, node, peer) && carries_messages(*network_, peer, node))) ++reached;
  return reached > size / 2;
}

void Observer::oust_leaders_for(Member successor) {
  if (leaders_.size() < 2 || !reaches_majority(successor)) return;
  for (auto& [node, leader] : leaders_)
    if (!reaches_majority(node)) leader.ousted = true;
}

void Observer::on_follower(core::Instant now, Member node, core::Effects& out) {
  if (!leaders_.contains(node)) return;
  out.fact({.kind = core::Kind::role, .role = core::Role::follower, .node = node, .epoch = leaders_[node].epoch});
  leaders_.erase(node);
  running_.set(node, false, now);
}

bool Observer::on_state(core::Instant now, Member node, State& state, const std::string& line, core::Effects& out) {
  if (state.until.matches(line, node)) state.holders.erase(node);
  if (!state.from.matches(line, node) || state.holders.contains(node)) return false;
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
  return true;
}

std::optional<Observer::Rivals> Observer::rivals() const {
  if (leaders_.size() < 2 || !knows_followers_ || leader_.has_group("epoch") || !forbids_rivals()) return std::nullopt;
  for (const auto& [since, node] : running_.all()) {
    const Member oldest = running_.all().begin()->second;
    if (node != oldest && !leaders_.at(node).reported) return Rivals{oldest, node, since};
  }
  return std::nullopt;
}

core::Instant Observer::next_timer() const {
  const auto both = rivals();
  if (!both) return core::Instant::never();
  const Duration overlap = std::min(leaders_.at(both->second).uncounted, leaders_.at(both->first).uncounted);
  return both->since + scenario_.observe.handover - overlap + Duration{1};
}

void Observer::on_uncounted_time(Duration time) {
  for (auto& [node, leader] : leaders_) leader.uncounted = leader.uncounted + time;
}

void Observer::on_timer(core::Instant now, core::Effects& out) {
  for (auto both = rivals(); both && next_timer() <= now; both = rivals()) {
    const auto [first, second, since] = *both;
    leaders_.at(second).reported = true;
    report(second,
           {.text = "two-leaders",
            .detail = name_of(first) + " and " + name_of(second) + " both lead from " + in_seconds(since) +
                      " on; a handover may take " + in_seconds(scenario_.observe.handover) +
                      advice_on_rivals(first, second)},
           out);
  }
}

// Sentences that follow the violation, for protocols that allow it.
std::string Observer::advice_on_rivals(Member first, Member second) const {
  const std::string said = lower(leaders_.at(second).line);
  const bool has_epoch = said.find("term") != std::string::npos || said.find("epoch") != std::string::npos;
  const std::string condition = ". If an old leader may linger, as in Raft, ";
  const std::string capture = "capture its term with (?<epoch>\\d+)";
  const Member old = leaders_.at(first).ousted ? first : second;
  const std::string no_quorum = ". If the election has no quorum, write `group: {quorum: none}`";
  if (!leaders_.at(old).ousted) return has_epoch ? condition + capture : no_quorum;
  const std::string cause = ". The old leader " + name_of(old) + " had no majority when it was replaced";
  if (scenario_.observe.implied_roles) return cause + condition + "call lead(epoch) in place of lead()" + no_quorum;
  return cause + condition + (has_epoch ? "" : "let each new leader print its term; then ") + capture +
         " in `observe.leader`" + (has_epoch ? "" : no_quorum);
}

void Observer::on_crash(core::Instant now, Member node) {
  leaders_.erase(node);
  followed_[node] = core::kNobody;
  paused_.erase(node);
  running_.set(node, false, now);
  for (State& state : states_) state.holders.erase(node);
  deliveries_.on_crash(node);
  suspicions_.on_crash(node);
}

// A paused node stays in its exclusive states, as the holder of a lock does.
void Observer::on_pause(core::Instant now, Member node, bool paused) {
  paused_.erase(node);
  if (paused) paused_.insert(node);
  running_.set(node, !paused && leaders_.contains(node), now);
  if (leaders_.contains(node)) leaders_[node].uncounted = {};
}

Notes Observer::notes() const {
  Notes notes;
  add_notes_on_leaders(notes);
  suspicions_.add_notes(notes);
  const Pattern& suspect = suspicions_.pattern();
  if (suspect.given() && suspect.matched_lines() == 0)
    notes.push_back(untested(scenario_.observe.implied_suspicions
                                 ? "no node has called suspect()"
                                 : "`observe.suspect` matched no line" + common_lines_.text()));
  if (deliver_.given() && !types_events(scenario_) && deliveries_.events() * 4 < plain_inputs_ * 3)
    notes.push_back(untested("whether typed lines are delivered: " + std::to_string(plain_inputs_) +
                             " were typed, and " + counted(deliveries_.events(), "event") +
                             " delivered; put {event} into each line that must be"));
  return notes;
}

void Observer::add_notes_on_leaders(Notes& notes) const {
  if (cannot_judge_leaders())
    notes.push_back(untested(
        "whether two nodes lead at once: that takes (?<epoch>...), (?<leader>...) or a pattern for `follower`"));
  if (follower_.given() && follower_.matched_lines() == 0 && claimed_.size() > 1 && !scenario_.observe.implied_roles)
    notes.push_back(untested("`observe.follower` matched no line"));
  if (!ambiguous_leader_.empty())
    notes.push_back(untested("who leads: a line names the leader " + in_quotes(ambiguous_leader_) +
                             ", which is read as {number} but may mean {number0}; give each item of `nodes` the `id` "
                             "that the servers use"));
  if (!unknown_leader_.empty())
    notes.push_back(
        untested("a line names the leader " + in_quotes(unknown_leader_) +
                 ", which is no node; give each item of `nodes` the `id` or the `name` that the servers use"));
  for (const Member node : named_)
    if (!claimed_.contains(node))
      notes.push_back(
          untested("others name " + name_of(node) +
                   " as the leader, but none of its own lines does; if it says so in other words, add them after a |"));
}

std::vector<const Pattern*> Observer::unmatched_patterns() const {
  std::vector<const Pattern*> unmatched;
  const auto demand = [&](const Pattern& pattern) {
    if (pattern.given() && pattern.matched_lines() == 0) unmatched.push_back(&pattern);
  };
  if (!scenario_.observe.implied_roles) demand(leader_);  // in a calm run, nobody steps down or is suspected
  demand(deliver_);
  for (const State& state : states_) {
    demand(state.from);
    demand(state.until);
  }
  return unmatched;
}

void Observer::end(core::Effects& out) const {
  std::string examples = common_lines_.text();
  for (const Pattern* pattern : unmatched_patterns())
    if (!is_listed(scenario_.expect.tolerated, rule_of_pattern(pattern->description())))
      report(
          0,
          {.text = "pattern-unmatched",
           .detail = pattern->description() + " matches nothing in " + counted(lines_, "line") +
                     " of output, so it has judged nothing; --store DIR keeps the output, " +
                     (scenario_.servers ? "and `observe.files` adds log files" : "of which patterns read only stderr") +
                     std::exchange(examples, {}),
           .fact = pattern->description()},
          out);
}

}  // namespace sim
