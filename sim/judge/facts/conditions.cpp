#include "sim/judge/facts/conditions.hpp"

#include <algorithm>
#include <cstdlib>

#include "sim/base/tcp/loss_cost.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/settle.hpp"

namespace sim {
namespace {

constexpr std::uint64_t kLongest = UINT64_MAX;   // the random word that gives the longest latency
constexpr std::uint32_t kTotalLoss = 1'000'000;  // ppm

// The members that a target of a link fault has meant. Traces of earlier releases have not `recorded` them. Where a
// word then says less than the record, all that the record names: so more links count as changed than were.
Members meant_by(const Target& target, const Members& recorded, const Members& struck, Member leader) {
  if (!recorded.empty()) return recorded;
  Members members;
  for (const Atom& atom : target) {
    if (atom.who != Atom::Who::member && atom.who != Atom::Who::leader) return struck;
    members.push_back(atom.who == Atom::Who::leader ? leader : atom.member);
  }
  std::sort(members.begin(), members.end());
  return members;
}

Links links_of(const Action& action, const core::Details& struck, Member leader) {
  const auto between_ends = [&](const auto& fault) {
    if constexpr (requires { fault.both; })
      return links_between(meant_by(fault.from, struck.senders, struck.nodes, leader),
                           meant_by(fault.to, struck.receivers, struck.nodes, leader), fault.both);
    return Links{};
  };
  return std::visit(between_ends, action);
}

}  // namespace

bool is_failed_sync(const core::Record& record) {
  return record.kind == core::Kind::loss && record.more != nullptr && record.more->text.starts_with(kFailsToSync);
}

Conditions::Conditions(const Scenario& scenario) : scenario_{scenario}, network_{scenario, 0}, devices_{scenario} {
  const core::Timing& timing = scenario.group.timing;
  suspicion_timeout_ = longest_suspicion_timeout_ = detection_time(timing);
  if (timing.detector == core::DetectorKind::phi) longest_suspicion_timeout_ = suspicion_timeout_ / 4 * 5;
  if (scenario.disk_latency) usual_sync_.emplace(*scenario.disk_latency);
}

void Conditions::on(const core::Record& record, Member leader) {
  if (record.more == nullptr || record.number >= scenario_.faults.size()) return;
  record.kind == core::Kind::fault ? begin(record, leader) : end(record);
}

void Conditions::begin(const core::Record& record, Member leader) {
  const Members& members = record.more->nodes;
  const Action& action = scenario_.faults[record.number].action;
  const auto fault = static_cast<std::uint32_t>(record.number);
  if (has_effect(action, effect::kHeal)) {
    network_.lift_all(), devices_.end_all(), active_.clear();
  } else if (has_effect(action, effect::kCalm)) {
    network_.lift_among(members), devices_.end_at(members);
  } else if (const LinkPatch* patch = patch_of(action)) {
    const Links links = links_of(action, *record.more, leader);
    const Links silenced = patch->loss_ppm == kTotalLoss && patch->types.empty() ? links : Links{};
    active_.push_back({fault, members, network_.patch(links, *patch), true, silenced, record.at});
  } else if (has_effect(action, effect::kOnMachine)) {
    active_.push_back({fault, members, devices_.begin(fault, members), false});
  }
}

void Conditions::end(const core::Record& record) {
  const auto found = std::find_if(active_.begin(), active_.end(), [&](const Active& active) {
    return active.number == record.number && active.members == record.more->nodes;
  });
  if (found == active_.end()) return;
  found->link ? network_.lift(found->handle) : devices_.end(found->handle);
  active_.erase(found);
}

void Conditions::trouble(core::Link link, core::Instant until) {
  core::Instant& end = troubled_[link];
  end = std::max(end, until);
  end_troubles(core::Instant{});
}

void Conditions::end_troubles(core::Instant now) {
  std::erase_if(troubled_, [&](const auto& trouble) { return trouble.second <= now; });
  troubled_until_ = core::Instant::never();
  for (const auto& [link, until] : troubled_) troubled_until_ = std::min(troubled_until_, until);
}

core::Instant Conditions::loses_all_since(core::Link link) {
  const auto silences = [&](const Active& active) { return std::ranges::count(active.silenced, link) > 0; };
  const auto oldest = std::ranges::find_if(active_, silences);
  const bool is_silent = oldest != active_.end() && network_.model(link.from, link.to).model.loss_ppm == kTotalLoss;
  return is_silent ? oldest->since : core::Instant::never();
}

Conditions::LinkQuality Conditions::between(Member a, Member b) {
  const LinkModels::Ready there = network_.model(a, b), back = network_.model(b, a);
  LinkQuality link{.round_trip = there.latency->at(kLongest) + back.latency->at(kLongest),
                   .loss_ppm = std::max(there.model.loss_ppm, back.model.loss_ppm),
                   .bits_per_second = std::min(there.model.bits_per_second, back.model.bits_per_second)};
  if (scenario_.transport == TransportModel::tcp) {
    link.bits_per_second = std::min(link.bits_per_second, tcp::bits_per_second(link.loss_ppm, link.round_trip));
    link.held_by_loss = tcp::first_timeout(link.round_trip);
  }
  return link;
}

bool Conditions::is_thinned(Member a, Member b) const {
  return std::ranges::any_of(active_, [&](const Active& active) {
    const LinkPatch* patch = patch_of(scenario_.faults[active.number].action);
    const bool thins = patch != nullptr && (patch->bits_per_second || scenario_.transport == TransportModel::tcp);
    return thins && std::ranges::count(active.members, a) > 0 && std::ranges::count(active.members, b) > 0;
  });
}

std::pair<Duration, Duration> Conditions::sync_range(Member member) const {
  const Disk::Condition disk = devices_.disk(member);
  const bool keeps_failing = !std::ranges::all_of(disk.failing, &Disk::SyncError::once);
  if (disk.hangs || disk.full || keeps_failing) return {Duration::forever(), Duration::forever()};
  const LatencyTable* latency = disk.slow != nullptr ? disk.slow : usual_sync_ ? &*usual_sync_ : nullptr;
  if (latency == nullptr) return {};
  return {latency->at(0), latency->at(kLongest)};
}

Duration Conditions::sync(Member member) const {
  return sync_range(member).second;
}

bool Conditions::has_disk_fault(Member member) const {
  return devices_.disk(member).slow != nullptr || sync(member) == Duration::forever();
}

bool Conditions::hangs(Member member) const {
  const Disk::Condition disk = devices_.disk(member);  // a full one stops its node, unless the write never ends
  return disk.hangs || (!disk.full && sync_range(member).first > suspicion_timeout_);
}

bool Conditions::clock_is_right(Member member) const {
  return static_cast<std::uint32_t>(std::abs(devices_.drift_ppm(member))) <= scenario_.group.timing.clock_drift_max_ppm;
}

}  // namespace sim
