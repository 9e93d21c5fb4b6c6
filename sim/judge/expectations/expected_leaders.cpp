#include "sim/judge/expectations/expected_leaders.hpp"

#include <algorithm>

#include "sim/judge/facts/leadership.hpp"
#include "sim/judge/facts/parts.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/node_traits.hpp"

namespace sim {

using core::kNobody;
using core::Member;

namespace {

// What each node of a component should name.
bool names_right(const Expect::FinalLeader& wanted, Member followed, Member first_followed, Member highest) {
  using Who = Expect::FinalLeader::Who;
  switch (wanted.who) {
    case Who::member:
      return followed == wanted.member;
    case Who::highest:
      return followed == highest && highest != kNobody;
    case Who::any:
      return followed != kNobody && followed == first_followed;
    case Who::none:
      return followed == kNobody;
  }
  return false;
}

Reason wrong_leader(const Expect::FinalLeader& wanted, Member followed, const core::Config& group) {
  if (followed == kNobody) return Reason::nobody_leads;
  if (wanted.who != Expect::FinalLeader::Who::member) return Reason::another_leads;
  return group.outranks(followed, wanted.member) ? Reason::higher_leads : Reason::lower_leads;
}

std::string expected(const Expect::FinalLeader& wanted, Member highest, const Names& names) {
  using Who = Expect::FinalLeader::Who;
  if (wanted.who == Who::none) return "none should follow a leader";
  if (wanted.who == Who::any) return "all should follow the same leader";
  if (wanted.who == Who::highest && highest == kNobody) return "all should follow the highest node";
  return "all should follow " + names.of(wanted.who == Who::highest ? highest : wanted.member);
}

LeaderAnswer observed_leader(const Expect::FinalLeader& wanted, const BitSet& nodes, const GroupFacts& run) {
  using Who = Expect::FinalLeader::Who;
  const core::Config& group = run.scenario.group;
  const auto [leader, problem] = leadership_among(nodes, run);
  Member highest = kNobody;
  bool names_any = false;
  nodes.each([&](std::size_t index) {
    const auto node = static_cast<Member>(index);
    if (highest == kNobody || group.outranks(node, highest)) highest = node;
    names_any = names_any || run.terms.followed_by(node) != kNobody;
  });
  if (wanted.who == Who::none && leader == kNobody && !names_any) return {true, "nobody leads"};
  if (!problem.empty()) return {false, problem, leader == kNobody ? Reason::nobody_leads : Reason::another_leads};
  const bool held = names_right(wanted, leader, leader, highest);
  const Member meant = wanted.who == Who::highest ? highest : wanted.member;
  const std::string instead = held || meant == kNobody ? "" : ", not " + Names{group}.of(meant);
  return {held, Names{group}.of(leader) + " leads" + instead, wrong_leader(wanted, leader, group)};
}

// Programs and servers may say only that they lead, and not whom they follow.
LeaderAnswer observed_leaders(const Expect::FinalLeader& wanted, const GroupFacts& run) {
  LeaderAnswer all{false, "no node is live", Reason::no_live_node};
  for (const GroupPart& part : asked_parts(run)) {
    LeaderAnswer one = observed_leader(wanted, part.members, run);
    if (!one.held) return one;
    if (all.held) one.detail = all.detail + ", " + one.detail;
    all = std::move(one);
  }
  return all;
}

}  // namespace

LeaderAnswer ask_for_leader(const Expect::FinalLeader& wanted, const GroupFacts& run) {
  const core::Config& group = run.scenario.group;
  if (node_traits(run.scenario).are_observed) return observed_leaders(wanted, run);
  const Names names{group};
  const bool majority = run.connectivity.any_majority();
  bool held = true;
  Member shared = kNobody;  // when it held
  std::size_t asked = 0;
  std::string each, instead;
  Reason reason{};
  for (const Component& component : run.connectivity.components()) {
    if (majority && !component.majority) continue;
    Member first = kNobody;
    component.members.each([&](std::size_t node) {
      const Member followed = run.terms.followed_by(static_cast<Member>(node));
      if (first == kNobody) first = shared = followed;
      if (!names_right(wanted, followed, first, component.highest)) {
        instead = ", but " + expected(wanted, component.highest, names);
        if (held || followed != kNobody) reason = wrong_leader(wanted, followed, group);
        held = false;
      }
      each += (each.empty() ? "" : ", ") + names.of(static_cast<Member>(node)) + " follows " + names.of(followed);
      ++asked;
    });
  }
  if (asked == 0) return {false, "no node is live", Reason::no_live_node};
  if (held && asked > 1 && shared == kNobody)
    return {held, "none of the " + std::to_string(asked) + " nodes asked follows a leader"};
  if (held && asked > 1)
    return {held, names.of(shared) + " is followed by all " + std::to_string(asked) + " nodes asked"};
  return {held, each + instead, reason};
}

void LeaderTimes::ask() {
  const Expect::LeaderAt& wanted = run_.scenario.expect.leader_at[answers_.size()];
  answers_.push_back(ask_for_leader(wanted.leader, run_));
  set_next();
}

void LeaderTimes::set_next() {
  const std::vector<Expect::LeaderAt>& times = run_.scenario.expect.leader_at;
  next_ = answers_.size() < times.size() ? core::Instant{} + times[answers_.size()].at : core::Instant::never();
}

Expectation LeaderTimes::answer() const {
  std::string detail;
  for (std::size_t i = 0; i < run_.scenario.expect.leader_at.size(); ++i)
    detail += (i == 0 ? "" : "; ") + ("at " + in_seconds(run_.scenario.expect.leader_at[i].at) + " ") +
              (i < answers_.size() ? answers_[i].detail : "the run was over");
  const bool held =
      answers_.size() == run_.scenario.expect.leader_at.size() &&
      std::all_of(answers_.begin(), answers_.end(), [](const LeaderAnswer& answer) { return answer.held; });
  Expectation all{"leader_at", held, detail};
  for (std::size_t i = answers_.size(); i-- > 0;) {
    if (answers_[i].held) continue;
    all.reason = answers_[i].reason;
    all.evidence.at = core::Instant{} + run_.scenario.expect.leader_at[i].at;
  }
  return all;
}

}  // namespace sim
