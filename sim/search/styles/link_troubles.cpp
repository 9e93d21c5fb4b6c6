#include "sim/search/styles/link_troubles.hpp"

namespace sim {
namespace {

// Some messages would come after the end of the run, and so be lost.
Latency without_long_tail(const Latency& latency) {
  constexpr std::int64_t kTailToMean = 16;
  if (latency.shape != Latency::Shape::lognormal) return latency;
  return {Latency::Shape::exponential, std::max(latency.a, latency.b / kTailToMean), {}};
}

}  // namespace

LinkPatch allowed_part(const Draft& draft, LinkPatch patch) {
  constexpr std::uint32_t kEverything = 1'000'000;
  const bool is_allowed_cut = patch.loss_ppm == kEverything && draft.allows(FaultKind::partition);
  if (!draft.allows(FaultKind::loss) && !is_allowed_cut) patch.loss_ppm.reset();
  if (!draft.allows(FaultKind::loss) && patch.latency) patch.latency = without_long_tail(*patch.latency);
  if (!draft.allows(FaultKind::reorder)) patch.reorder_ppm.reset();
  if (!draft.allows(FaultKind::duplicate)) patch.duplicate_ppm.reset();
  if (draft.allows(FaultKind::delay)) return patch;
  patch.latency.reset();
  patch.bits_per_second.reset();
  return patch;
}

LinkModel allowed_network(const Draft& draft, LinkModel given, const LinkModel& drawn) {
  allowed_part(draft, {drawn.latency, drawn.loss_ppm, drawn.duplicate_ppm, drawn.reorder_ppm, drawn.bits_per_second})
      .apply_to(given);
  return given;
}

void keep_allowed_link_troubles(Draft& draft) {
  for (Fault& fault : draft.out.faults)
    if (LinkPatch* const patch = patch_of(fault.action)) *patch = allowed_part(draft, *patch);
  std::erase_if(draft.out.faults, [](const Fault& fault) {
    const LinkPatch* const patch = patch_of(fault.action);
    return patch != nullptr && !patch->latency && !patch->bits_per_second && !patch->loss_ppm && !patch->reorder_ppm &&
           !patch->duplicate_ppm;
  });
}

}  // namespace sim
