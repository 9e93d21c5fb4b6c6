#include "sim/run/world/missed_fault.hpp"

#include "core/group/names.hpp"
#include "core/group/settings.hpp"
#include "sim/scenario/faults.hpp"

namespace sim {
namespace {

// "at `deliver` record 2 of n3, of the type rejected"
std::string when_text(const When& when, const core::Config& group) {
  const std::string after = when.plus == Duration{} ? "at" : core::in_whole_units(when.plus) + " after";
  return after + " `" + std::string{core::name_of(when.kind)} + "` record " + std::to_string(when.nth) +
         (when.node == core::kNobody ? "" : " of " + core::name_of(group, when.node)) +
         (when.type.empty() ? "" : ", of the type " + when.type) + (when.file.empty() ? "" : ", for " + when.file) +
         (when.bytes == 0 ? "" : ", of " + std::to_string(when.bytes) + " bytes") +
         (when.log.empty() ? "" : " like '" + when.log + "'") +
         (when.after ? ", counted from " + core::in_whole_units(*when.after) : "");
}

std::string missing_target(const Action& action) {
  if (has_effect(action, effect::kNeedsProcess)) return "none of its targets was up or paused";
  if (has_effect(action, effect::kStart)) return "none of its targets was down";
  if (has_effect(action, effect::kPause)) return "none of its targets was running";
  if (const auto* disk = std::get_if<DiskFault>(&action); disk != nullptr && has_effect(action, effect::kOneFile))
    return "its nodes had no file " + (disk->file.empty() ? "" : "like " + disk->file + " ") +
           (disk->offset ? "of more than " + std::to_string(*disk->offset) + " bytes" : "with data") +
           " at that moment";
  return "no node fitted its target at that moment";
}

// The explanation depends on the kind of trigger.
struct Explain {
  const core::Config& group;
  const Action& action;
  const MissedFault& why;

  std::string operator()(const At& at) const {
    return " at " + core::in_whole_units(at.at) + " found no target: " + missing_target(action);
  }
  std::string operator()(const Every& every) const {
    return " every " + core::in_whole_units(every.every) + " found no target in " + std::to_string(why.attempts) +
           " tries: " + missing_target(action);
  }
  std::string operator()(const When& when) const {
    const std::string name = " " + when_text(when, group);
    if (!why.triggered)
      return name + " was never triggered: the run had " +
             (why.records == 0 ? "none" : "only " + std::to_string(why.records)) + " of these records";
    if (why.attempts == 0) return name + " was triggered, but the run ended before it was due";
    return name + " found no target: " + missing_target(action);
  }
};

}  // namespace

std::string place_and_name(const Scenario& scenario, const Fault& fault) {
  std::string place = scenario.file;
  if (fault.line > 0) place += (place.empty() ? "line " : ":") + std::to_string(fault.line);
  if (!place.empty()) place += ": ";
  return place + std::string{name_of(fault.action)};
}

std::string describe_unfinished(const Scenario& scenario, const Fault& fault, const std::vector<Member>& left) {
  std::string names;
  for (const Member member : left) names += (names.empty() ? "" : ", ") + core::name_of(scenario.group, member);
  return place_and_name(scenario, fault) + " was not finished when the run ended: left were " + names;
}

std::string describe(const Scenario& scenario, const Fault& fault, const MissedFault& why) {
  return place_and_name(scenario, fault) + std::visit(Explain{scenario.group, fault.action, why}, fault.trigger);
}

}  // namespace sim
