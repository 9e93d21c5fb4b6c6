#include "sim/judge/deadlines/stability.hpp"

#include <algorithm>

#include "sim/judge/deadlines/stated_limits.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/link_kinds.hpp"

namespace sim {
namespace {

// A disk can be slow enough to cost its node the lead, and still leave it well.
bool is_of_disk(const core::Record& record, const Scenario& scenario) {
  const bool of_fault = record.kind == core::Kind::fault || record.kind == core::Kind::heal;
  return of_fault && record.more != nullptr && record.number < scenario.faults.size() &&
         std::holds_alternative<DiskFault>(scenario.faults[record.number].action);
}

}  // namespace

void StabilityChecker::on_role(const core::Record& record) {
  if (record.role != core::Role::leader) return;
  const bool is_trial = is_unfit(record.node) && (!tried_.has(record.node) || has_thin_link(record.node));
  if (is_trial) tried_.insert(record.node);
  if (!quorum_.exists() || quorum_.sources().conditions.any_troubled()) return;
  if (quorum_.has_only_standbys()) return findings_.skipped(Invariant::stability, Exemption::only_standbys);
  const core::Instant from = std::max(judged_from(record.at), record.at - quorum_.timing().election_timeout * kWindow);
  terms_.push_back({record.at, record.node, is_trial});
  std::erase_if(terms_, [&](const Term& term) { return term.at <= from; });
  if (terms_.size() <= kMostTerms) return;
  findings_.violated(Invariant::stability, record.at, [&] {
    return counted(terms_.size(), "term") + " began from " + in_seconds(terms_.front().at) + " to " +
           in_seconds(record.at) + ", though " + Names{quorum_.sources().scenario.group}.of(quorum_.members()) +
           " were well, and nothing had called for another leader since " + in_seconds(disturbed_) + stated_limit();
  });
  terms_.clear();
}

// A sync of half a heartbeat interval is a stall.
bool StabilityChecker::is_unfit(Member node) const {
  return !quorum_.has(node) || quorum_.sources().conditions.sync(node) > quorum_.timing().heartbeat_interval / 2;
}

bool StabilityChecker::has_thin_link(Member node) const {
  return quorum_.members().any([&](std::size_t i) {
    const auto member = static_cast<Member>(i);
    return member != node &&
           (!quorum_.carries_load(node, member) ||
            quorum_.sources().conditions.between(node, member).bits_per_second < kThickLink.bits_per_second);
  });
}

std::string StabilityChecker::stated_limit() const {
  if (std::ranges::any_of(terms_, &Term::is_trial))
    return beyond_limit("each node with bad links or a slow disk may lead once, and one with thin links again");
  const auto is_not_higher = [&](Member earlier, Member later) {
    return !is_preferred(quorum_.sources().scenario.group, later, earlier);
  };
  if (std::ranges::adjacent_find(terms_, is_not_higher, &Term::leader) == terms_.end())
    return beyond_limit("a lower node may lead first");
  return limit_of_pace(quorum_.speed(), quorum_.sources().conditions);
}

// What happens to members below a well leader excuses nothing. An item of `messages` that troubles a link does: a node
// whose messages of one type are lost seems now dead and now well, and may claim again and again.
void StabilityChecker::on_disturbance(const core::Record& record) {
  const Member leader = quorum_.leader();
  const core::Config& group = quorum_.sources().scenario.group;
  const auto is_higher = [&](std::size_t member) {
    return member < group.size() && !is_preferred(group, leader, static_cast<Member>(member));
  };
  const BitSet well = quorum_.sources().conditions.any_troubled() ? BitSet{} : quorum_.members();
  const auto at_higher_disk = [&] {
    return is_of_disk(record, quorum_.sources().scenario) && std::ranges::any_of(record.more->nodes, is_higher);
  };
  if (!well.has(leader) || is_higher(record.node) || at_higher_disk() || well.minus(well_).any(is_higher) ||
      well_.minus(well).any(is_higher))
    restart(record.at);
  well_ = well;
}

void StabilityChecker::restart(core::Instant at) {
  last_judged_from_ = disturbed_ + quorum_.sources().scenario.expect.settle;
  const Duration time = at - last_judged_from_;
  if (well_.count() > 0 && time > Duration{}) {
    findings_.exercised(Invariant::stability);
    judged_ = judged_ + time;
  }
  disturbed_ = at;
}

// Which links and disks are fast enough depends on the load.
core::Instant StabilityChecker::judged_from(core::Instant at) const {
  const Scenario& scenario = quorum_.sources().scenario;
  core::Instant last = disturbed_;
  for (const SubmitLoad& load : scenario.workload)
    for (const Duration change : {load.start, load.stop})
      if (core::Instant{} + change <= at) last = std::max(last, core::Instant{} + change);
  return last + scenario.expect.settle;
}

}  // namespace sim
