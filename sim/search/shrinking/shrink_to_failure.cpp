// Passes that use the time of the failure: nothing later matters, and the faults just before it often suffice.
#include <algorithm>

#include "sim/hardware/network/network.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/late_faults.hpp"
#include "sim/search/shrinking/concrete.hpp"
#include "sim/search/shrinking/shrink_edit.hpp"
#include "sim/search/shrinking/shrink_passes.hpp"

namespace sim {
namespace {

Duration second_before(Duration time) {
  return Duration::s(time.ns / Duration::s(1).ns);
}

Duration second_from(Duration time) {
  return second_before(time + Duration::s(1) - Duration{1});
}

Scenario stopped_after(Scenario out, core::Instant failure) {
  const Duration stop = second_from(Duration{failure.ns + 1}), recovery = out.duration - out.test->stop;
  if (stop >= out.test->stop || stop <= out.test->start) return out;
  for (Fault& fault : out.faults)
    if (auto* at = std::get_if<At>(&fault.trigger); at != nullptr && has_effect(fault.action, effect::kCalm))
      at->at = std::min(at->at, stop - Duration::ms(1));
  out = cut_to(std::move(out), stop - Duration{1});
  out.test->stop = stop;
  out.duration = stop + recovery;
  end_in_test(out);
  return out;
}

// Links work or are cut, and threads and requests have their defaults.
Scenario without_noise(Scenario out) {
  constexpr std::uint32_t kAllLost = 1'000'000;
  out.network = plain_network();
  out.links.clear();
  out.test->burst = 1;
  out.test->threads = {};
  for (Fault& fault : out.faults)
    if (const auto* link = std::get_if<LinkFault>(&fault.action); link != nullptr && link->patch.loss_ppm == kAllLost)
      fault.action = Cut{link->from, link->to, link->both};
  std::erase_if(out.faults, [](const Fault& fault) { return has_effect(fault.action, effect::kDegradeLinks); });
  return out;
}

// Each is widened to whole seconds.
Scenario with_last_faults(Scenario out, std::size_t count) {
  Parts earlier = parts_of(out, PartKind::fault);
  std::erase_if(earlier, [&](const Part& part) {
    return has_effect(out.faults[part.index].action, effect::kUse | effect::kCalm);
  });
  earlier.resize(earlier.size() - std::min(count, earlier.size()));
  out = without(std::move(out), earlier);
  for (Fault& fault : out.faults) {
    auto* const at = std::get_if<At>(&fault.trigger);
    if (at == nullptr || !fault.lasts || second_before(at->at) < out.test->ready_by) continue;
    fault.lasts = second_from(at->at + *fault.lasts) - second_before(at->at);
    at->at = second_before(at->at);
  }
  end_in_test(out);
  return out;
}

}  // namespace

Scenario with_own_ends(Scenario out) {
  const auto is_timed = [](const Fault& fault) { return std::holds_alternative<At>(fault.trigger); };
  if (!std::ranges::all_of(out.faults, is_timed)) return out;
  for (Fault& fault : out.faults)
    for (const Fault& other : out.faults) {
      const Duration gap = std::get<At>(other.trigger).at - std::get<At>(fault.trigger).at;
      if (gap > Duration{} && has_effect(other.action, type_of(fault.action).ended_by() & effect::kEndOthers))
        fault.lasts = std::min(fault.lasts.value_or(gap), gap);
    }
  std::erase_if(out.faults, [](const Fault& fault) { return has_effect(fault.action, effect::kEndOthers); });
  return out;
}

void stop_at_failure(ShrinkSearch& search) {
  search.begin("an earlier end");
  if (const auto failure = search.time_of_failure()) search.adopt_one_of({stopped_after(search.best(), *failure)});
}

void keep_last_faults(ShrinkSearch& search) {
  search.begin("the last faults");
  const std::optional<core::Instant> failure = search.time_of_failure();
  if (!failure) return;
  Scenario brief = stopped_after(with_own_ends(search.best()), *failure);
  std::erase_if(brief.faults, [&](const Fault& fault) {
    const auto* at = std::get_if<At>(&fault.trigger);
    return at != nullptr && at->at.ns > failure->ns && fault.lasts;
  });
  brief.duration = second_from(brief.duration);
  const Scenario plain = without_noise(brief);
  for (const Scenario& guess : {with_last_faults(plain, 1), with_last_faults(plain, 2), plain, brief})
    if (search.adopt_one_of({guess})) return;
}

}  // namespace sim
