#include "sim/judge/ending/recovery.hpp"

#include <algorithm>

#include "sim/base/text/excerpt.hpp"
#include "sim/base/text/words.hpp"
#include "sim/judge/facts/leadership.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/pattern_rules.hpp"
#include "sim/scenario/rules.hpp"

namespace sim {

using core::Instant;
using core::Kind;

namespace {

constexpr std::string_view kLeader = "leader";
constexpr std::string_view kSuspicions = "suspicions";
constexpr std::string_view kDeliveries = "deliveries";
constexpr std::string_view kService = "service";

// A leader that only renews its epoch has not changed.
bool changes_leader(const Terms& terms) {
  const Term* const ended = terms.just_ended();
  if (ended == nullptr || ended->ended_by != Term::End::next_term) return true;
  return ended != &terms.all()[terms.all().size() - 2];
}

}  // namespace

Recovery::Recovery(const GroupFacts& run, const Names& names)
    : run_{run},
      scenario_{run.scenario},
      is_tolerated_{is_listed(scenario_.expect.tolerated, kNoRecovery)},
      names_{names},
      changed_(scenario_.group.size()),
      last_lines_(observes_leaders(scenario_) || observes_deliveries(scenario_) ? scenario_.group.size() : 0) {}

void Recovery::on(const core::Record& record) {
  debts_.on(record);
  suspects_.on(record);
  lost_causes_.on(record);
  if (record.kind == Kind::leader || (record.kind == Kind::role && changes_leader(run_.terms)))
    changed_[record.node] = record.at;
  if (last_lines_.empty()) return;
  if (record.kind == Kind::start || record.kind == Kind::restart) last_lines_[record.node] = {record.at, ""};
  if (record.kind == Kind::log && record.more != nullptr) last_lines_[record.node] = {record.at, record.more->text};
}

// A node with a damaged disk may end again and again, which must not keep the others from being judged.
void Recovery::on_disturbance(const core::Record& record) {
  const bool of_node = record.kind == Kind::crash || record.kind == Kind::restart;
  if (is_cut_short_ || (of_node && given_up_.has(record.node))) return;
  if (overtime_ && record.kind == Kind::crash) given_up_.insert(record.node);
  aftermath_.since = record.at;
  present_ = run_.connectivity.live_nodes().minus(given_up_);
  if (has_clients(scenario_)) service_.on_disturbance(record);
  if (overtime_) find_sides(record.at);
}

void Recovery::begin_overtime(Instant at, Duration steady) {
  overtime_ = at;
  steady_ = steady;
  debts_.freeze();
  if (!is_tolerated_) failure_ = overdue_service();
  find_sides(at);
}

void Recovery::begin_questions(Instant at) {
  service_.begin_overtime(at);
  find_sides(at);
}

void Recovery::find_sides(Instant at) {
  division_ = divide(present_, run_);
  sides_.clear();
  aftermath_.parts.clear();
  aftermath_.judged.clear();
  const auto is_slow = [&](std::size_t node) { return has_bad_disk(static_cast<Member>(node), run_.conditions); };
  for (const GroupPart& part : division_.parts) {
    aftermath_.parts.push_back(part.members);
    if (!part.is_side || !part.has_quorum || part.members.any(is_slow) || run_.conditions.any_troubled()) continue;
    sides_.push_back(part.members);
    aftermath_.judged.add(part.members);
  }
  service_.demand_of(aftermath_.judged.minus(lost_causes_.waiting(aftermath_.judged).nodes), at);
  aftermath_.owes_service = !is_tolerated_ && !sides_.empty();
  aftermath_.allowed = aftermath_.owes_service ? service_.limit() : scenario_.expect.settle;
}

bool Recovery::applies() const {
  return has_clients(scenario_) || observes_leaders(scenario_) || observes_deliveries(scenario_) ||
         observes_suspicions(scenario_) || scenario_.test->judges_agreement || debts_.deliveries() > 0;
}

// A file may say that no line need tell of a leader.
bool Recovery::elects() const {
  const Expect& expect = scenario_.expect;
  const bool may_have_none = is_listed(expect.tolerated, kLeaderUnmatched) ||
                             is_listed(expect.tolerated, kPatternUnmatched) ||
                             is_listed(expect.violations, kPatternUnmatched);
  return observes_leaders(scenario_) && !(may_have_none && run_.terms.all().empty());
}

Instant Recovery::steady_since(const BitSet& side) const {
  Instant since = aftermath_.since;
  side.each([&](std::size_t node) { since = std::max(since, changed_[node]); });
  return since;
}

Recovery::Open Recovery::open_leadership(const BitSet& side, Instant now, Duration steady) const {
  const Leadership leadership = leadership_among(side, run_);
  if (!leadership.problem.empty()) return {kLeader, leadership.problem};
  const Duration agreed = now - steady_since(side);
  if (agreed >= steady) return {};
  return {kLeader, "the leader keeps changing: " + Names{scenario_.group}.of(leadership.leader) + " has led all for " +
                       in_seconds(agreed) + ", and a node has begun to lead " +
                       counted(run_.terms.all().size(), "time")};
}

Recovery::Open Recovery::open_part(Instant now, Duration steady) const {
  for (const BitSet& side : sides_) {
    if (Open open = elects() ? open_leadership(side, now, steady) : Open{}; !open.text.empty()) return open;
    if (std::string text = suspects_.open_in(side, now - steady); !text.empty()) return {kSuspicions, std::move(text)};
    if (std::string text = debts_.open_in(side); !text.empty()) return {kDeliveries, std::move(text)};
  }
  return {};
}

Recovery::Open Recovery::overdue_service() const {
  const std::string outage = service_.outage_beyond(service_.limit());
  return {kService, outage.empty() ? ""
                                   : outage + "; the limit is " + in_seconds(service_.limit()) +
                                         ", which `expect.settle` can raise"};
}

// A further event could repair what a node has lost, so clients submit none while a delivery is owed.
Undecided Recovery::undecided(Instant now) const {
  if (is_tolerated_ || sides_.empty()) return {};
  const auto is_owed = [&](const BitSet& side) { return !debts_.open_in(side).empty(); };
  if (judges_order(*scenario_.test) && std::ranges::any_of(sides_, is_owed))
    return {.questions = {}, .needs_time = true};
  const bool watches = observes_suspicions(scenario_) && now - aftermath_.since < steady_;
  return {.questions = service_.questions(), .needs_time = watches || !open_part(now, steady_).text.empty()};
}

bool Recovery::is_over() const {
  return !failure_.text.empty() || is_cut_short_ || (!is_tolerated_ && !overdue_service().text.empty());
}

void Recovery::give_up(Instant at, const std::string& why) {
  if (is_tolerated_ || sides_.empty()) return;
  failure_ = open_part(at, steady_);
  if (failure_.text.empty()) failure_ = {kService, service_.outage_beyond({})};
  if (!failure_.text.empty()) failure_.text += "; that is still so " + why;
}

// Nodes that have had less time than a request may take are not to blame.
void Recovery::on_regular_end(const core::Record& record) {
  if (is_cut_short_) return;
  const std::string ending = Names{scenario_.group}.of(record.node) + " ended by itself at " + in_seconds(record.at);
  steady_ = {};
  if (record.at - aftermath_.since > aftermath_.allowed) give_up(record.at, "when " + ending);
  if (undecided(record.at).any()) left_open_ = "it was still open when " + ending;
  is_cut_short_ = true;
}

std::optional<core::Details> Recovery::take_missing_leader() {
  if (failure_.text.empty() || failure_.part != kLeader || !run_.terms.all().empty()) return std::nullopt;
  core::Details details{.text = kNoRecovery, .detail = text_of_failure(), .fact = std::string{kLeader}};
  failure_ = {};
  return details;
}

void Recovery::end(Instant at, Findings& findings) {
  if (findings.count(kNoRecovery) > 0) return;
  if (failure_.text.empty() && !is_tolerated_) failure_ = overdue_service();
  if (failure_.text.empty()) return;
  const LostCauses::Waiting waiting = lost_causes_.waiting(aftermath_.judged);
  if (failure_.part == kService && waiting.first_lost != 0 && aftermath_.judged.minus(waiting.nodes).count() == 0)
    left_open_ = lost_causes_.text_of(waiting, names_);
  else
    findings.add({kNoRecovery, at, text_of_failure(), std::string{failure_.part}});
}

std::string Recovery::text_of_failure() const {
  const bool quotes_nodes = failure_.part == kLeader || (failure_.part == kDeliveries && !last_lines_.empty());
  return failure_.text + advice() + (quotes_nodes ? last_lines() : "");
}

std::string Recovery::advice() const {
  BitSet away;
  for (Member node = 0; node < scenario_.group.size(); ++node)
    if (!aftermath_.judged.has(node) && !run_.removed.has(node)) away.insert(node);
  if (failure_.part == kSuspicions || sides_.empty() || (away.count() == 0 && sides_.size() == 1)) return "";
  const std::string cause = sides_.size() > 1 ? "in a partition" : "without " + Names{scenario_.group}.of(away);
  return ". If the nodes stop by design " + cause + ", write `expect: {tolerated: [no-recovery]}`";
}

std::string Recovery::last_lines() const {
  constexpr std::size_t kMostNodes = 10;
  constexpr std::size_t kLongest = 200;
  std::string text;
  std::size_t told = 0;
  aftermath_.judged.any([&](std::size_t node) {
    const Line& line = last_lines_[node];
    text += "\n  " + Names{scenario_.group}.of(static_cast<Member>(node)) +
            (line.text.empty() ? " has printed nothing since its start at " + in_seconds(line.at)
                               : " last printed at " + in_seconds(line.at) + ": " + tools::cut(line.text, kLongest));
    return ++told == kMostNodes;
  });
  return text;
}

std::string Recovery::why_no_side() const {
  const std::string end_it = "; needs `for: 5s` in that fault";
  const auto is_slow = [&](std::size_t node) { return has_bad_disk(static_cast<Member>(node), run_.conditions); };
  if (run_.conditions.any_troubled()) return "an item of `messages` with `nth: all` acts to the end";
  if (std::ranges::none_of(division_.parts, &GroupPart::has_quorum))
    return "the run ends without a connected majority" +
           (run_.electorate.halted() ? std::string{" that has its memory"} : end_it);
  if (!present_.any(is_slow)) return "some nodes are connected in one direction only, or through others" + end_it;
  return scenario_.disk_latency && !any_fault(scenario_, effect::kDisk)
             ? "the disks are slow; needs a `disk.latency` of at most 100ms"
             : "a disk is slow or fails to the end" + end_it;
}

// "": it is tested.
std::string Recovery::why_untested(Instant end) const {
  if (is_tolerated_) return "the file tolerates it";
  if (overtime_ && sides_.empty()) return why_no_side();
  if (!elects() && !observes_suspicions(scenario_) && debts_.deliveries() == 0 && !service_.has_served())
    return has_clients(scenario_) ? "no request was served" : "nothing was delivered";
  if (is_cut_short_ || !left_open_.empty()) return left_open_;
  return !overtime_ || undecided(end).any() ? "the run was ended before it was decided" : "";
}

// A run that has failed has no overtime, and needs no word on what that would have shown.
void Recovery::add_to(Judgement& judgement) const {
  if (!applies() || std::ranges::count(judgement.rules, kNoRecovery, &RuleAccount::name) > 0) return;
  const std::string why = why_untested(judgement.ended);
  if (!why.empty() && !judgement.passed) return;
  const std::uint64_t cases = service_.outages().judged() + debts_.deliveries() +
                              (elects() || observes_suspicions(scenario_) ? sides_.size() : 0);
  judgement.rules.push_back({.name = kNoRecovery,
                             .judged = why.empty() ? cases : 0,
                             .skipped = service_.outages().skipped(),
                             .why = why,
                             .is_about_end = true});
  if (const BitSet silent = debts_.bystanders(aftermath_.judged); silent.count() > 0 && !has_clients(scenario_))
    judgement.notes.push_back(untested("the deliveries of " + names_.of(silent) +
                                       "; a node with a command of its own need not deliver at all"));
  if (!why.empty() || !elects() || aftermath_.since == Instant{}) return;
  const Duration took = steady_since(aftermath_.judged) - aftermath_.since;
  if (took > service_.limit() && !scenario_.expect.leader_within)
    judgement.notes.push_back({"slow recovery; the nodes last changed their leader " + in_seconds(took) +
                                   " after the last fault. `expect.leader_within` can limit that",
                               Note::Kind::slow_recovery});
}

}  // namespace sim
