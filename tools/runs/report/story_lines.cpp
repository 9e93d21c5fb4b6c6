#include "tools/runs/report/story_lines.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "core/group/voters.hpp"
#include "core/json/json.hpp"
#include "sim/base/text/group_text.hpp"
#include "sim/judge/facts/outages.hpp"
#include "sim/judge/facts/running_leaders.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/node_traits.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/runs/figures/client_waits.hpp"
#include "tools/runs/report/device_faults.hpp"
#include "tools/runs/report/failover_causes.hpp"
#include "tools/runs/report/load_spans.hpp"
#include "tools/runs/report/notable_overlaps.hpp"
#include "tools/runs/report/waiting_text.hpp"

namespace tools {
namespace {

using core::Kind;
using core::Record;

}  // namespace

StoryLines::StoryLines(const sim::Scenario& scenario)
    : scenario_(scenario),
      run_(scenario),
      record_text_(scenario),
      suspicions_(run_),
      voters_(core::founders_of(scenario.group)) {}

void StoryLines::on(const Record& record) {
  run_.on(record);
  suspicions_.on(record);
  stalls_.on(record);
  keys_.on(record);
  clients_.on(record);
  switch (record.kind) {
    case Kind::start:
    case Kind::restart:
    case Kind::crash:
    case Kind::pause:
    case Kind::resume:
    case Kind::leave:
      return on_node(record);
    case Kind::submit:
    case Kind::hold:
    case Kind::release:
    case Kind::reject:
      return on_event(record);
    case Kind::fate:
      return on_fate(record);
    case Kind::answer:
      return on_answer(record);
    case Kind::deliver:
      on_event(record);
      on_dispatch(record);
      return on_deliver(record);
    case Kind::dispatch:
      return on_dispatch(record);
    case Kind::light:
      return lamps_.on(record);
    case Kind::snapshot:
      return add_line(record, record_text_.sentence(record));
    case Kind::lie:
    case Kind::refused:
      return on_refusal(record);
    case Kind::loss:
      return on_loss(record);
    case Kind::log:
      return on_log(record);
    case Kind::role:
      return on_role(record);
    case Kind::fault:
    case Kind::heal:
      return on_fault(record);
    case Kind::violation:
      return on_violation(record);
    default:
      return;
  }
}

void StoryLines::on_node(const Record& record) {
  const Record& first = group_.first;
  const bool is_planned = record.kind == Kind::crash && told_to_stop_.erase(record.node) > 0;
  const bool same = first.kind == record.kind && first.forgot == record.forgot && first.left == record.left &&
                    group_.is_planned == is_planned;
  if (group_.members.empty() || !same || first.at != record.at) {
    flush_group();
    group_ = {record, {}, is_planned};
  }
  group_.members.push_back(record.node);
  if (!cause_.empty()) group_.cause = std::exchange(cause_, "");
  group_.stays = std::max(group_.stays, keys_.on_node(record));
  if (record.kind == Kind::crash && run_.terms.just_ended() != nullptr)
    on_leader_lost(record, run_.terms.just_ended()->epoch, "crashed");
  if (record.kind == Kind::pause) on_leader_lost(record, run_.terms.epoch_of(record.node), "was paused");
  const bool leader_is_back =
      record.kind == Kind::resume && loss_ && loss_->kind == Kind::pause && loss_->node == record.node;
  if (leader_is_back) loss_.reset();
  if (record.kind == Kind::crash) recovering_.erase(record.node);
}

void StoryLines::on_role(const Record& record) {
  const core::Epoch led = run_.terms.just_ended() == nullptr ? 0 : run_.terms.just_ended()->epoch;
  if (record.role != core::Role::recovering) recovering_.erase(record.node);
  if (record.role == core::Role::recovering && recovering_.insert(record.node).second)
    add_line(record, record_text_.sentence(record));
  if (record.role == core::Role::claiming && record.epoch > run_.terms.highest_epoch())
    rivals_[record.epoch] = record.node;
  if (record.role == core::Role::leader) {
    const bool is_newest = run_.terms.just_begun() != nullptr && run_.terms.just_begun()->is_newest;
    rivals_[record.epoch] = record.node;
    std::string text = record_text_.sentence(record);
    if (loss_ && is_newest)
      text += ", " + sim::in_seconds(record.at - loss_->at) + " after " + loss_->text;
    else if (record.reason == core::Reason::stalling_leader && is_newest)
      text.append(": ").append(core::clause_of(record.reason));
    const std::string lag =
        record.lag_ms == 0 ? "" : "; the old leader's lag was " + sim::in_seconds(core::Duration::ms(record.lag_ms));
    text += lag;
    terms_[{record.at, record.node}] = {record_text_.sentence(record), lag};
    if (is_newest) loss_.reset();
    add_line(record, text, false, keys_.on_new_leader());
    lines_.back().begins_term = true;
  } else if (led != 0) {
    RecordWords fields = record_text_.words(record);
    fields.number("led", led);
    add_line(record,
             record_text(fields) + (record.reason != core::Reason::none ? ": " + why_it_steps_down(record) : ""));
    if (record.reason != core::Reason::no_quorum) on_leader_lost(record, led, "stepped down");  // it was lost before
  }
}

// The reason is the node's own. The other records tell who takes over.
std::string StoryLines::why_it_steps_down(const Record& record) const {
  using core::Reason;
  const std::string epoch = "epoch " + std::to_string(record.epoch);
  const auto rival = rivals_.find(record.epoch);
  const std::string name = rival == rivals_.end() ? "another node" : record_text_.name(rival->second);
  switch (record.reason) {
    case Reason::rank:
      return name + " is higher and takes over";
    case Reason::slow_leader:
      return "it is slow, so " + name + " takes over";
    case Reason::stalling_leader:
      return "it stalls, so " + name + " takes over";
    case Reason::retiring:
      return told_to_stop_.contains(record.node) ? "it is about to stop" : "it leaves the group";
    case Reason::no_quorum:
      return hears_quorum(record.node) ? "no quorum hears it" : "it hears no quorum";
    case Reason::later_epoch:
      if (record.role == core::Role::claiming) return "a member has promised a later one, so it claims " + epoch;
      for (const core::Member leader : run_.terms.leaders())
        if (run_.terms.epoch_of(leader) == record.epoch)
          return "it learns that " + record_text_.name(leader) + " leads " + epoch;
      return "it learns of " + epoch;
    default:
      return std::string{core::clause_of(record.reason)};
  }
}

bool StoryLines::hears_quorum(core::Member node) const {
  std::size_t heard = 0;
  for (core::Member peer = 0; peer < scenario_.group.size(); ++peer)
    if (voters_.has(peer) && !recovering_.contains(peer) && !suspicions_.suspects(node, peer)) ++heard;
  return heard >= scenario_.group.quorum_of(voters_.count());
}

void StoryLines::on_leader_lost(const Record& record, core::Epoch led, const std::string& how) {
  if (led != 0 && led == run_.terms.highest_epoch() && !loss_)
    loss_ = {record.at, record.kind, record.node, record_text_.name(record.node) + " " + how};
}

void StoryLines::on_fault(const Record& record) {
  if (record.kind == Kind::fault && type_of(record, scenario_).has(sim::effect::kSignal))
    told_to_stop_.insert(record.more->nodes.begin(), record.more->nodes.end());
  const std::string text = fault_sentence(record, run_);
  const Stays stays = keys_.on_fault(record, !text.empty());
  if (!text.empty())
    add_line(record, text + keys_.cause_of(record), false, stays);
  else
    cause_ = record.more->nodes.empty() ? "" : keys_.cause_of(record);
}

void StoryLines::on_event(const Record& record) {
  if (std::optional<Line> line = events_.on(record)) add_line(record, std::move(line->text), line->minor, line->stays);
}

// An overtime in which all requests succeed is not worth a line.
void StoryLines::on_answer(const Record& record) {
  const bool is_late = scenario_.test && record.at > core::Instant{} + scenario_.duration;
  if (is_late && !sim::is_served(record) && !std::exchange(told_overtime_, true))
    add_line(record, "a request fails after the run's time; clients go on asking until recovery is decided");
}

void StoryLines::on_fate(const Record& record) {
  constexpr std::size_t kMostItems = 8;  // with more, a long story leaves out those for single messages
  events_.on_fate(record);
  const bool is_single = scenario_.messages.at(record.number).nth != sim::MessageFate::kAll;
  const bool minor = is_single && scenario_.messages.size() > kMostItems;
  add_line(record, record_text_.sentence(record), minor, minor ? Stays::no : Stays::always);
}

// One line for each change of the voters, when the first node delivers it.
void StoryLines::on_deliver(const Record& record) {
  if (record.event == nullptr || !core::changes_voters(*record.event)) return;
  if (!voter_changes_.insert(record.id).second) return;
  const core::MemberSet before = std::exchange(voters_, core::voters_in(record.event->payload, scenario_.group.size()));
  std::vector<core::Member> voters, added, removed;
  for (core::Member member = 0; member < scenario_.group.size(); ++member) {
    if (voters_.has(member)) voters.push_back(member);
    if (voters_.has(member) && !before.has(member)) added.push_back(member);
    if (!voters_.has(member) && before.has(member)) removed.push_back(member);
  }
  std::string text;
  if (!added.empty()) text += "the group adds " + members_text(added, scenario_.group) + "; ";
  if (!removed.empty()) text += "the group removes " + members_text(removed, scenario_.group) + "; ";
  add_line(record, text + "the voters are now " + members_text(voters, scenario_.group));
}

void StoryLines::on_dispatch(const Record& record) {
  if (!scenario_.dispatch) return;
  if (std::optional<Line> line = dispatch_.on(record))
    add_line(record, std::move(line->text), line->minor, line->stays);
}

// A built-in node logs only whether it is reserved.
void StoryLines::on_log(const Record& record) {
  if (!node_traits(scenario_).have_roles) return;
  const bool has_own_sentence = !quotes_its_text(record_text_.words(record));
  add_line(record, has_own_sentence
                       ? record_text_.sentence(record)
                       : record_text_.name(record.node) + " " + inert_text(record.more->text, Keep::nothing));
}

void StoryLines::on_violation(const Record& record) {
  const std::string& invariant = record.more->text;
  if (!violated_.insert(invariant).second) return;
  const bool is_tolerated = std::ranges::count(scenario_.expect.tolerated, invariant) > 0;
  add_line(record, invariant + " is violated for the first time" + (is_tolerated ? " (tolerated)" : ""), false,
           is_tolerated ? Stays::no : Stays::always);
}

void StoryLines::on_refusal(const Record& record) {
  if (refusals_.insert({record.node, record.peer}).second) add_line(record, record_text_.sentence(record));
}

// They follow the line for all nodes that crash together.
void StoryLines::on_loss(const Record& record) {
  constexpr std::ptrdiff_t kMost = 3;  // of a node at a time
  if (!losses_.empty() && losses_.back().at != record.at) flush_group();
  const std::ptrdiff_t told = std::ranges::count(losses_, record.node, &Line::node);
  if (told > kMost) return;
  losses_.push_back({record.at, record.kind, record.node,
                     told < kMost
                         ? record_text_.sentence(record)
                         : record_text_.name(record.node) + " loses more, which the trace and `explain` list"});
}

void StoryLines::flush_group() {
  if (const std::vector<core::Member>& nodes = group_.members; !nodes.empty()) {
    const char* const stop = nodes.size() == 1 ? " stops" : " stop";
    std::string text =
        group_.is_planned ? members_text(nodes, scenario_.group) + stop : record_text_.sentence(group_.first, nodes);
    text += group_.cause;
    lines_.push_back({group_.first.at, group_.first.kind, group_.first.node, std::move(text), false, group_.stays});
  }
  group_.members.clear();
  lines_.insert(lines_.end(), losses_.begin(), losses_.end());
  losses_.clear();
}

void StoryLines::add_line(const Record& record, std::string text, bool minor, Stays stays) {
  flush_group();
  const core::Instant at = happened_at(record);
  const auto place = at < record.at ? std::ranges::upper_bound(lines_, at, {}, &Line::at) : lines_.end();
  lines_.insert(place, {at, record.kind, record.node, std::move(text), minor, stays});
}

const std::vector<StoryLines::Line>& StoryLines::end() {
  flush_group();
  // A suspicion stands before the change of roles that it causes at the same instant.
  const auto precedes = [](const Line& one, const Line& suspicion) {
    return one.at < suspicion.at || (one.at == suspicion.at && one.kind != Kind::role);
  };
  std::multimap<core::Instant, Line> suspicions;
  for (Line& line : suspicions_.take_lines()) suspicions.emplace(line.at, std::move(line));
  const auto told = lines_.begin() + static_cast<std::ptrdiff_t>(told_);
  std::vector<Line> untold(std::make_move_iterator(told), std::make_move_iterator(lines_.end()));
  lines_.erase(told, lines_.end());
  auto next = untold.begin();
  for (auto& [at, suspicion] : suspicions) {
    while (next != untold.end() && precedes(*next, suspicion)) lines_.push_back(std::move(*next++));
    lines_.push_back(std::move(suspicion));
  }
  std::move(next, untold.end(), std::back_inserter(lines_));
  told_ = lines_.size();
  return lines_;
}

std::vector<StoryLines::Line> StoryLines::in_hindsight(const Result& result) {
  std::vector<Line> lines = end();
  for (const sim::Span& failover : result.outcome.judgement.failovers) {
    for (Line& line : std::ranges::equal_range(lines, failover.to, {}, &Line::at)) {
      const auto term = terms_.find({line.at, line.node});
      if (!line.begins_term || term == terms_.end()) continue;
      line.text = term->second.begin + ", " + sim::in_seconds(failover.length()) + " after " +
                  cause_of_failover(failover.from, run_) + term->second.end;
    }
  }
  for (const Line& line : load_end_lines(scenario_, result.outcome.end))
    lines.insert(std::ranges::lower_bound(lines, line.at, {}, &Line::at), line);
  for (const Line& line : away_lines(scenario_, result.outcome.end))
    lines.insert(std::ranges::lower_bound(lines, line.at, {}, &Line::at), line);
  for (const Line& line : lamps_.lines(result.outcome.end))
    lines.insert(std::ranges::lower_bound(lines, line.at, {}, &Line::at), line);
  for (const sim::TwoLeaders& overlap : notable_overlaps(result)) {
    const std::string text =
        text_of(overlap, scenario_.group) + (overlap.to == result.outcome.end ? " to the end" : "");
    lines.insert(std::ranges::upper_bound(lines, overlap.to, {}, &Line::at),
                 {overlap.to, Kind::role, core::kNobody, text});
  }
  for (const Line& line : move_lines(waits(), sim::Names{scenario_.group}))
    lines.insert(std::ranges::upper_bound(lines, line.at, {}, &Line::at), line);
  if (!result.waits) return lines;
  for (const Stall& stall : result.waits->stalls)
    lines.insert(std::ranges::upper_bound(lines, stall.to, {}, &Line::at), stalls_.line_of(stall));
  return lines;
}

}  // namespace tools
