#include "tools/runs/report/timeline.hpp"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

#include "sim/base/text/excerpt.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/units.hpp"
#include "tools/runs/report/load_spans.hpp"

namespace tools {
namespace {

using core::Instant;
using core::Kind;
using core::Member;
using core::Record;

constexpr std::size_t kColumns = 80, kIndent = 2, kLabelGap = 2, kMaxName = 12, kMaxRows = 16;
constexpr std::size_t kMaxRowsOfNote = 64;  // of nodes that led or were struck
constexpr std::string_view kFaults = "faults", kNoLeader = "no leader", kUnserved = "unserved", kViolated = "violated";

std::string row_of(std::string_view label, std::size_t width, const std::string& row) {
  return std::string(kIndent, ' ') + padded(std::string(label), width + kLabelGap) + row + "\n";
}

std::string short_name(Member member, const sim::Scenario& scenario) {
  return cut(scenario.group.members[member].name, kMaxName);
}

// Notes beside each other, in as many rows as needed.
std::string side_by_side(const std::vector<std::string>& notes, std::size_t width, std::size_t columns,
                         const Style& style) {
  constexpr std::string_view kBetween = "   ";
  std::string out, row;
  for (const std::string& note : notes) {
    if (!row.empty() && columns_of(row) + kBetween.size() + columns_of(note) > columns)
      out += row_of("", width, style.faint(std::exchange(row, "")));
    row += (row.empty() ? "" : std::string(kBetween)) + note;
  }
  return row.empty() ? out : out + row_of("", width, style.faint(row));
}

// 1, 2 or 5 times a power of ten, and at least `least` slices.
std::int64_t step_between_ticks(const TimeScale& scale, std::int64_t least) {
  const std::int64_t shortest = scale.slice().ns * least;
  for (std::int64_t power = 1;; power *= 10)
    for (const std::int64_t digit : {1, 2, 5})
      if (digit * power >= shortest) return digit * power;
}

Strip axis(const TimeScale& scale, const Style& style) {
  constexpr std::int64_t kLeast = 10;
  Strip out(scale.columns);
  const std::int64_t step = step_between_ticks(scale, kLeast);
  for (std::int64_t at = 0; at < scale.end.ns; at += step) {
    const std::string text = (style.ascii ? "'" : "╵") + sim::show(core::Duration{at});
    if (scale.column({at}) + columns_of(text) <= scale.columns) out.put(scale.column({at}), text, Ink::faint);
  }
  return out;
}

void mark(Strip& row, const std::vector<sim::Span>& spans, std::string_view glyph, const TimeScale& scale) {
  for (const sim::Span& span : spans)
    for (std::size_t i = scale.column(span.from); i <= scale.last_column(span.from, span.to); ++i)
      row.put(i, glyph, Ink::red);
}

Strip load_row(const sim::Scenario& scenario, const TimeScale& scale, const Style& style) {
  Strip row(scale.columns);
  for (const sim::Span& span : load_spans(scenario)) {
    if (span.from >= scale.end) break;
    const std::size_t first = scale.column(span.from), last = scale.last_column(span.from, span.to);
    for (std::size_t i = first; i <= last; ++i) row.put(i, style.ascii ? "-" : "─", Ink::faint);
    row.put(first, style.ascii ? "[" : "├", Ink::faint);
    if (span.to < scale.end) row.put(last, style.ascii ? "]" : "┤", Ink::faint);
  }
  return row;
}

}  // namespace

struct Timeline::Symbol {
  std::string_view utf8, ascii;
  Ink ink = Ink::plain;
  std::string_view meaning;

  [[nodiscard]] std::string_view glyph(const Style& style) const { return style.ascii ? ascii : utf8; }
};

const Timeline::Symbol& Timeline::symbol_of(State state) {
  static constexpr std::array<Symbol, kStates> kSymbols{{{" ", " ", Ink::plain, ""},
                                                         {"·", ".", Ink::faint, "is a follower"},
                                                         {"-", "-", Ink::plain, "is a learner"},
                                                         {"○", "o", Ink::yellow, "recovers its state"},
                                                         {"◇", "?", Ink::yellow, "is a candidate"},
                                                         {"≈", "~", Ink::red, "its disk hangs"},
                                                         {"✕", "x", Ink::red, "is down"},
                                                         {"‖", "=", Ink::yellow, "is paused"},
                                                         {"▇", "L", Ink::green, "leads epoch 1"}}};
  return kSymbols[static_cast<std::size_t>(state)];
}

Timeline::Timeline(const sim::RunFacts& run)
    : run_{run}, scenario_{run.scenario}, struck_with_(run.scenario.group.size(), SIZE_MAX), faults_{run} {}

Timeline::State Timeline::state_of(const sim::NodeSpan& span) {
  if (span.state == sim::NodeState::down) return State::down;
  if (span.state == sim::NodeState::paused) return State::paused;
  switch (span.role) {
    case core::Role::follower:
      return State::follower;
    case core::Role::electing:
    case core::Role::claiming:
      return State::electing;
    case core::Role::leader:
      return State::leader;
    case core::Role::recovering:
      return State::recovering;
    case core::Role::learner:
      return State::learner;
  }
  return State::follower;
}

void Timeline::show(const std::vector<Stall>& stalls) {
  stalls_.clear();
  for (const Stall& stall : stalls) stalls_.push_back({stall.from, stall.to});
}

void Timeline::on(const Record& record) {
  switch (record.kind) {
    case Kind::fault:
      on_fault(*record.more);
      [[fallthrough]];
    case Kind::fate:
      return faults_.on(record);
    case Kind::violation:
      if (violated_.empty()) first_violated_ = record.more->text;
      violated_.insert(std::ranges::upper_bound(violated_, happened_at(record)), happened_at(record));
      return;
    default:
      return;
  }
}

// A partition strikes its smaller sides, and a fault of all links of a node that node.
void Timeline::on_fault(const core::Details& fault) {
  std::vector<std::size_t> closed(struck_with_.size());
  for (const core::Link link : fault.closed) ++closed.at(link.from);
  std::vector<Member> cut_off;
  for (Member member = 0; member < closed.size(); ++member)
    if (closed[member] * 2 >= closed.size()) cut_off.push_back(member);
  for (const std::vector<Member>& struck : {fault.nodes, fault.senders, fault.receivers, cut_off})
    for (const Member member : struck) struck_with_.at(member) = std::min(struck_with_.at(member), struck.size());
}

std::vector<Timeline::NodeHistory> Timeline::histories() const {
  std::vector<NodeHistory> all(scenario_.group.size());
  for (const sim::NodeSpan& span : run_.nodes.all()) {
    NodeHistory& changes = all[span.node];
    const State state = state_of(span);
    const bool same = !changes.empty() && changes.back().state == state;
    if (!same || state == State::leader) changes.push_back({span.from, state, span.epoch});
  }
  return all;
}

// If there are too many nodes: those that led, those that faults singled out, then those with most changes; in the
// order of the group.
std::vector<Member> Timeline::rows_to_show(const std::vector<NodeHistory>& histories) const {
  std::vector<Member> members(histories.size());
  for (Member member = 0; member < members.size(); ++member) members[member] = member;
  if (members.size() <= kMaxRows) return members;
  const auto rank = [&](Member member) {
    const std::vector<Change>& changes = histories[member];
    const bool led =
        std::any_of(changes.begin(), changes.end(), [](const Change& c) { return c.state == State::leader; });
    return std::tuple(led ? 0 : struck_with_[member], SIZE_MAX - changes.size(), member);
  };
  std::sort(members.begin(), members.end(), [&](Member a, Member b) { return rank(a) < rank(b); });
  const auto is_of_note = [&](Member member) {
    return std::get<0>(rank(member)) < std::min(members.size(), kMaxRowsOfNote);
  };
  members.resize(
      std::clamp(static_cast<std::size_t>(std::ranges::count_if(members, is_of_note)), kMaxRows, kMaxRowsOfNote));
  std::sort(members.begin(), members.end());
  return members;
}

Timeline::Slices Timeline::slices_of(Member node, const NodeHistory& history, const TimeScale& scale) const {
  Slices out(scale.columns, State::absent);
  for (std::size_t i = 0; i < history.size(); ++i) {
    const Instant from = history[i].at, to = i + 1 < history.size() ? history[i + 1].at : scale.end;
    if (to <= from) continue;
    for (std::size_t column = scale.column(from); column <= scale.last_column(from, to); ++column)
      out[column] = std::max(out[column], history[i].state);
  }
  for (const sim::Hang& hang : run_.nodes.hangs()) {
    const Instant to = std::min(hang.to, scale.end);
    if (hang.node != node || to <= hang.from) continue;
    for (std::size_t column = scale.column(hang.from); column <= scale.last_column(hang.from, to); ++column)
      if (State& state = out[column]; state != State::absent && state != State::down && state != State::paused)
        state = State::hanging;
  }
  return out;
}

// The first slices of a leader show its epoch; an outage is marked only where it begins.
Strip Timeline::row(const NodeHistory& history, const Slices& slices, const TimeScale& scale,
                    const Style& style) const {
  Strip out(scale.columns);
  for (std::size_t i = 0; i < slices.size(); ++i) {
    const bool still_down = slices[i] == State::down && i > 0 && slices[i - 1] == State::down;
    if (!still_down) out.put(i, symbol_of(slices[i]).glyph(style), symbol_of(slices[i]).ink);
  }
  for (std::size_t i = 0; i < history.size(); ++i) {
    const Change& change = history[i];
    const Instant to = i + 1 < history.size() ? history[i + 1].at : scale.end;
    if (change.state != State::leader || to <= change.at) continue;
    const std::size_t first = scale.column(change.at), last = scale.last_column(change.at, to);
    const std::string epoch = std::to_string(change.epoch);
    if (epoch.size() <= last - first) out.put(first, epoch, Ink::green);
  }
  return out;
}

Strip Timeline::violations(const TimeScale& scale, const Style& style) const {
  Strip out(scale.columns);
  for (const Instant at : violated_) out.put(scale.column(at), style.ascii ? "X" : "✗", Ink::red);
  for (const Instant at : violated_) {
    const std::size_t behind = scale.column(at) + 2, end = behind + first_violated_.size();
    if (end > scale.columns || !out.blank(behind - 1, end + 1)) continue;
    out.put(behind, first_violated_, Ink::red);
    break;
  }
  return out;
}

// The meaning of each symbol in the picture, the most important first.
std::vector<std::string> Timeline::legend(const std::vector<Slices>& shown, const Style& style) const {
  std::vector<std::string> out;
  for (std::size_t i = kStates; i-- > 1;) {
    const auto state = static_cast<State>(i);
    const auto has = [&](const Slices& slices) { return std::count(slices.begin(), slices.end(), state) > 0; };
    if (std::none_of(shown.begin(), shown.end(), has)) continue;
    const std::string sign(symbol_of(state).glyph(style));
    const bool program =
        state == State::follower && !sim::node_traits(scenario_).have_roles;  // whatever it is among its like
    out.push_back((state == State::leader ? "1" + sign : sign) + " " +
                  std::string(program ? "runs" : symbol_of(state).meaning));
  }
  return out;
}

// A long overtime in which no node changes would leave little room for the rest.
Instant Timeline::end_of_picture(Instant end, const std::vector<NodeHistory>& histories) const {
  core::Duration busy = scenario_.duration;
  for (const NodeHistory& history : histories)
    if (!history.empty()) busy = std::max(busy, history.back().at - Instant{});
  return busy.ns > 0 && end > Instant{} + busy * 2 ? Instant{} + busy * 3 / 2 : end;
}

std::string Timeline::draw(Instant end, const std::vector<sim::Span>& leaderless, const Style& style,
                           const std::vector<sim::Span>& without_quorum) const {
  if (end.ns <= 0) return "";
  const std::vector<NodeHistory> all = histories();
  const std::vector<Member> members = rows_to_show(all);
  std::size_t width = kNoLeader.size();
  for (const Member member : members) width = std::max(width, columns_of(short_name(member, scenario_)));
  const std::size_t columns = style.columns == 0 ? kColumns : std::clamp(style.columns, kColumns / 2, kColumns);
  const TimeScale scale{end_of_picture(end, all), columns - kIndent - width - kLabelGap};
  const FaultLanes::Drawing faults = faults_.draw(scale, style);
  const auto line = [&](std::string_view label, const Strip& strip) { return row_of(label, width, strip.text(style)); };
  const Strip load = load_row(scenario_, scale, style);
  std::string out = load.blank() ? "" : line("load", load);
  for (std::size_t i = 0; i < faults.lanes.size(); ++i) out += line(i == 0 ? kFaults : "", faults.lanes[i]);
  if (!violated_.empty()) out += line(kViolated, violations(scale, style));
  const std::string no_quorum = style.ascii ? ":" : "░";
  Strip gaps(scale.columns);
  mark(gaps, without_quorum, no_quorum, scale);
  mark(gaps, leaderless, style.ascii ? "!" : "▒", scale);
  if (!gaps.blank()) out += line(kNoLeader, gaps);
  Strip unserved(scale.columns);
  mark(unserved, stalls_, style.ascii ? "!" : "▒", scale);
  if (!unserved.blank()) out += line(kUnserved, unserved);
  std::vector<Slices> shown;
  for (const Member member : members) {
    shown.push_back(slices_of(member, all[member], scale));
    out += line(short_name(member, scenario_), row(all[member], shown.back(), scale, style));
  }
  std::vector<std::string> notes = legend(shown, style);
  if (!without_quorum.empty()) notes.push_back(no_quorum + " no quorum is connected");
  if (members.size() < all.size()) notes.push_back(sim::counted(all.size() - members.size(), "node") + " left out");
  if (scale.end < end) notes.push_back("the last " + sim::in_seconds(end - scale.end) + " left out");
  if (faults.left_out > 0) notes.push_back(sim::counted(faults.left_out, "fault") + " left out");
  return out + line("", axis(scale, style)) + side_by_side(notes, width, scale.columns, style);
}

}  // namespace tools
