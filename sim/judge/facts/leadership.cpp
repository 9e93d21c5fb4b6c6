#include "sim/judge/facts/leadership.hpp"

#include <algorithm>

#include "sim/judge/facts/parts.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {
namespace {

// Many servers print only their own victory, and a node that calls lead(epoch) need not call step_down().
bool tells_ends_of_terms(const GroupFacts& run) {
  const Observe& observe = run.scenario.observe;
  const bool has_promised = observe.implied_roles ? !observe.has_epochs() : !observe.follower.empty();
  return has_promised || run.terms.followers().count() > 0 ||
         std::ranges::count(run.terms.all(), Term::End::stepped_down, &Term::ended_by) > 0;
}

// "n2 names n4"; "": each node names the leader.
std::string first_dissent(const BitSet& nodes, Member leader, const GroupFacts& run) {
  const Names names{run.scenario.group};
  std::string text;
  nodes.any([&](std::size_t index) {
    const auto node = static_cast<Member>(index);
    const Member named = run.terms.followed_by(node);
    if (node != leader && named != leader && is_expected_among(run.terms.followers(), node, run.scenario))
      text = names.of(node) + " names " + names.of(named);
    return !text.empty();
  });
  return text;
}

}  // namespace

Leadership leadership_among(const BitSet& nodes, const GroupFacts& run) {
  const Terms& terms = run.terms;
  const Names names{run.scenario.group};
  BitSet claimants;
  Member newest = core::kNobody;
  for (const Member node : terms.leaders()) {
    if (!nodes.has(node)) continue;
    claimants.insert(node);
    if (newest == core::kNobody || terms.epoch_of(node) > terms.epoch_of(newest)) newest = node;
  }
  const bool is_fenced = run.scenario.observe.has_epochs() && run.scenario.group.quorum == core::Quorum::majority;
  if (newest != core::kNobody && is_fenced && terms.epoch_of(newest) != terms.highest_epoch())
    return {.problem = "no leader among " + names.of(nodes) + "; " + names.of(newest) + " has led epoch " +
                       std::to_string(terms.epoch_of(newest)) + ", which epoch " +
                       std::to_string(terms.highest_epoch()) + " has replaced"};
  const std::string dissent = first_dissent(nodes, newest, run);
  if (newest == core::kNobody)
    return {.problem = "no leader among " + names.of(nodes) + (dissent.empty() ? "" : "; " + dissent)};
  if (claimants.count() > 1 && tells_ends_of_terms(run))
    return {newest, names.of(claimants) + (claimants.count() == 2 ? " both lead" : " all lead")};
  return {newest, dissent.empty() ? "" : dissent + ", but " + names.of(newest) + " leads"};
}

}  // namespace sim
