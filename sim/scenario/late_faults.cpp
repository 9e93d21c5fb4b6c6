#include "sim/scenario/late_faults.hpp"

#include <algorithm>
#include "sim/scenario/faults.hpp"

namespace sim {
namespace {

// What ends the other fault before its time.
bool ends(const Action& action, const Action& other) {
  if (!has_effect(other, effect::kStop)) return has_effect(action, effect::kEndOthers);
  const auto starts_again = [&](const Atom& stopped) {
    return std::ranges::any_of(nodes_of(action), [&](const Atom& started) {
      return started == stopped || started.who == Atom::Who::all || started.who == Atom::Who::crashed;
    });
  };
  return has_effect(action, effect::kStart | effect::kCalm) && std::ranges::all_of(nodes_of(other), starts_again);
}

}  // namespace

std::optional<Duration> last_strike(const Trigger& trigger, Duration end) {
  if (const auto* at = std::get_if<At>(&trigger)) return at->at < end ? std::optional{at->at} : std::nullopt;
  const auto* every = std::get_if<Every>(&trigger);
  if (every == nullptr || every->from >= end) return std::nullopt;
  const Duration last = std::min(every->until, end - Duration{1});
  return every->from + every->every * ((last - every->from).ns / every->every.ns);
}

Duration first_trouble(const Scenario& scenario) {
  Duration first = Duration::forever();
  for (const Fault& fault : scenario.faults) {
    const bool lets_nodes_start =
        has_effect(fault.action, effect::kClock | effect::kDisk) && !has_effect(fault.action, effect::kFailWrites);
    if (!can_end(fault.action) || lets_nodes_start) continue;
    if (const auto* when = std::get_if<When>(&fault.trigger)) first = std::min(first, when->after.value_or(first));
    if (const auto* at = std::get_if<At>(&fault.trigger)) first = std::min(first, at->at);
    if (const auto* every = std::get_if<Every>(&fault.trigger)) first = std::min(first, every->from);
  }
  return first;
}

Duration last_disturbance(const Scenario& scenario) {
  Duration last;
  for (const Fault& fault : scenario.faults) {
    const Duration begin = last_strike(fault.trigger, scenario.duration).value_or(Duration{});
    const Duration end = begin + fault.lasts.value_or(Duration{});
    last = std::max(last, end < scenario.duration ? end : begin);
  }
  for (const MembershipChange& change : scenario.membership) last = std::max(last, change.at);
  return last;
}

bool takes_nodes_away(const Action& action) {
  const LinkPatch* const patch = patch_of(action);
  return has_effect(action, effect::kStop | effect::kPause | effect::kCloseLinks) ||
         (patch != nullptr && patch->loss_ppm == kTotalLoss && patch->types.empty());
}

void end_in_test(Scenario& out) {
  for (Fault& fault : out.faults) {
    const auto* at = std::get_if<At>(&fault.trigger);
    if (at == nullptr || !fault.lasts || at->at >= out.test->stop) continue;
    fault.lasts = std::min(*fault.lasts, out.test->stop - at->at);
  }
}

bool in_force(const Scenario& scenario, const Fault& fault, Duration at) {
  const std::optional<Duration> from = last_strike(fault.trigger, at);
  if (!from || (fault.lasts && *from + *fault.lasts <= at)) return false;
  return std::none_of(scenario.faults.begin(), scenario.faults.end(), [&](const Fault& other) {
    const std::optional<Duration> strike = last_strike(other.trigger, at);
    const bool is_later = strike > from || (strike == from && &other > &fault);  // then the order in the file decides
    return is_later && ends(other.action, fault.action);
  });
}

bool stops_all_before_load(const Scenario& scenario) {
  return std::ranges::any_of(scenario.faults, [&](const Fault& fault) {
    if (!has_effect(fault.action, effect::kStop | effect::kPause)) return false;
    const Target& nodes = nodes_of(fault.action);
    const bool of_all =
        std::ranges::count(nodes, Atom::Who::all, &Atom::who) > 0 || nodes.size() >= scenario.group.size();
    return of_all && !fault.lasts && in_force(scenario, fault, scenario.test->start + Duration{1}) &&
           in_force(scenario, fault, scenario.duration);
  });
}

}  // namespace sim
