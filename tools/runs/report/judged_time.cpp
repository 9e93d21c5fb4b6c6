#include "tools/runs/report/judged_time.hpp"

#include "sim/judge/verdict/names.hpp"

namespace tools {
namespace {

double ratio_of(core::Duration part, core::Duration whole) {
  return whole.ns <= 0 ? 0 : static_cast<double>(part.ns) / static_cast<double>(whole.ns);
}

std::string waited_share_text(const sim::JudgedTime& time) {
  return std::to_string(static_cast<int>(100 * ratio_of(time.waited_judged, time.waited))) + "%";
}

}  // namespace

std::string judged_share_text(const sim::JudgedTime& time) {
  return std::to_string(static_cast<int>(ratio_of(time.judged(), time.total / 100))) + "%";
}

std::string judged_text(const sim::JudgedTime& time) {
  std::string exempt;
  for (std::size_t i = 0; i < sim::kExemptions; ++i) {
    if (time.exempt[i] < core::Duration::ms(1)) continue;
    exempt += exempt.empty() ? "; exempt: " : ", ";
    exempt.append(sim::kExemptionRules[i].name).append(" ").append(sim::in_seconds(time.exempt[i]));
    if (static_cast<sim::Exemption>(i) == sim::Exemption::no_quorum && time.overloaded > core::Duration{})
      exempt += " (" + sim::in_seconds(time.overloaded) + " because the load takes over a quarter of the bandwidth)";
  }
  return judged_share_text(time) + " of the run" + exempt;
}

std::string waited_text(const sim::JudgedTime& time) {
  return sim::in_seconds(time.waited) + " at all nodes together; progress judged " + waited_share_text(time) +
         " of that, and allowed up to " + sim::in_seconds(time.longest_allowed);
}

std::string barely_judged_text(const sim::JudgedTime& time) {
  if (time.events == 0) return "judged for " + judged_share_text(time) + " of the run";
  return "judged " + std::to_string(time.events_judged) + " of " + sim::counted(time.events, "event");
}

Json judged_json(const std::vector<sim::JudgedTime>& times) {
  constexpr core::Duration second = core::Duration::s(1);
  Json all = Json::object();
  for (const sim::JudgedTime& time : times) {
    Json& one = all[std::string{time.invariant}];
    one = {{"share", ratio_of(time.judged(), time.total)}, {"judged_s", ratio_of(time.judged(), second)}};
    if (time.invariant == "progress") {
      one["waited_s"] = ratio_of(time.waited, second);
      one["longest_allowed_s"] = ratio_of(time.longest_allowed, second);
      one["overloaded_s"] = ratio_of(time.overloaded, second);
      one["waited_share"] = ratio_of(time.waited_judged, time.waited);
    }
    for (std::size_t i = 0; i < sim::kExemptions; ++i)
      one["exempt_s"][std::string{sim::kExemptionRules[i].name}] = ratio_of(time.exempt[i], second);
  }
  return all;
}

}  // namespace tools
