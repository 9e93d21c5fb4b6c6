#include "sim/judge/facts/conditions.hpp"

#include <algorithm>
#include <cstdlib>

#include "sim/base/tcp/loss_cost.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/settle.hpp"

namespace sim {
namespace {

constexpr std::uint64_t kLongest = UINT64_MAX;   // the random word that gives the longest latency

// Null unless it degrades links.
const LinkPatch* patch_of(const FaultSpan& span) {
  return span.fault == nullptr ? nullptr : patch_of(span.fault->action);
}

}  // namespace

bool is_failed_sync(const core::Record& record) {
  return record.kind == core::Kind::loss && record.more != nullptr && record.more->text.starts_with(kFailsToSync);
}

Conditions::Conditions(const Scenario& scenario, const FaultSpans& faults)
    : scenario_{scenario}, faults_{faults}, network_{scenario, 0}, devices_{scenario} {
  const core::Timing& timing = scenario.group.timing;
  suspicion_timeout_ = longest_suspicion_timeout_ = detection_time(timing);
  if (timing.detector == core::DetectorKind::phi) longest_suspicion_timeout_ = suspicion_timeout_ / 4 * 5;
  if (scenario.disk_latency) usual_sync_.emplace(*scenario.disk_latency);
}

void Conditions::update() {
  network_.lift_all();
  devices_.end_all();
  for (const FaultSpan* span : faults_.in_force()) {
    if (const LinkPatch* patch = patch_of(*span)) network_.patch(span->links, *patch);
    if (span->fault != nullptr && span->type->has(effect::kOnMachine))
      devices_.begin(static_cast<std::uint32_t>(span->item), span->nodes_in_force());
  }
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

core::Instant Conditions::loses_all_since(core::Link link) const {
  const auto silences = [&](const FaultSpan* span) {
    const LinkPatch* patch = patch_of(*span);
    return patch != nullptr && patch->loss_ppm == kTotalLoss && patch->types.empty() &&
           std::ranges::binary_search(span->links, link);
  };
  const auto oldest = std::ranges::find_if(faults_.in_force(), silences);
  const bool is_silent =
      oldest != faults_.in_force().end() && network_.model(link.from, link.to).model.loss_ppm == kTotalLoss;
  return is_silent ? (*oldest)->from : core::Instant::never();
}

// The model of a link also has the faults that strike only some types of message.
bool Conditions::loses_all(core::Link link) const {
  const auto degrades = [&](const FaultSpan* span) { return std::ranges::binary_search(span->links, link); };
  return network_.model(link.from, link.to).model.loss_ppm == kTotalLoss &&
         (loses_all_since(link) != core::Instant::never() || std::ranges::none_of(faults_.in_force(), degrades));
}

Conditions::LinkQuality Conditions::between(Member a, Member b) const {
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
  return std::ranges::any_of(faults_.in_force(), [&](const FaultSpan* span) {
    const LinkPatch* patch = patch_of(*span);
    const bool thins = patch != nullptr && (patch->bits_per_second || scenario_.transport == TransportModel::tcp);
    return thins && span->ends_of_links.has(a) && span->ends_of_links.has(b);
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

bool Conditions::delays_syncs(Member member) const {
  const Disk::Condition disk = devices_.disk(member);
  return disk.hangs || disk.slow != nullptr;
}

bool Conditions::hangs(Member member) const {
  const Disk::Condition disk = devices_.disk(member);  // a full one stops its node, unless the write never ends
  return disk.hangs || (!disk.full && sync_range(member).first > suspicion_timeout_);
}

bool Conditions::clock_is_right(Member member) const {
  return static_cast<std::uint32_t>(std::abs(devices_.drift_ppm(member))) <= scenario_.group.timing.clock_drift_max_ppm;
}

}  // namespace sim
