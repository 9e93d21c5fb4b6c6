#include "tools/runs/report/lamp_lines.hpp"

#include "core/apps/city/facts.hpp"
#include "core/apps/city/names.hpp"
#include "sim/judge/verdict/names.hpp"

namespace tools {
namespace {

const core::LightsPlan& plan_of(const sim::Scenario& scenario) {
  return scenario.group.apps.of<core::CityPlan>().lights;
}

}  // namespace

void LampLines::on(const core::Record& record) {
  if (record.node >= scenario_.group.size()) return;
  const auto fact = core::fact_in<core::LightFact>(*record.more);
  const auto known = of_node_.find(record.node);
  if (fact.colour == core::Colour::red) {
    if (known != of_node_.end() && known->second.lit.erase(fact.lamp) > 0) known->second.red_since = record.at;
    return;
  }
  if (of_node_.empty()) {
    const std::string lamp = core::name_of_approach(plan_of(scenario_), fact.lamp.approach) + " of intersection " +
                             std::to_string(fact.lamp.intersection + 1);
    lines_.push_back(
        {record.at, record.kind, record.node, "the first light turns green: " + lamp, false, Stays::always});
  }
  if (known != of_node_.end() && stay_red(known->second, record.at)) {
    const std::string how_long = "for " + sim::in_seconds(record.at - known->second.red_since);
    lines_.push_back(red_line(record.node, known->second, how_long));
    told_red_ = true;
  }
  of_node_[record.node].lit.insert(fact.lamp);
}

// For longer than a plan makes them wait: a phase by demand may miss two rounds.
bool LampLines::stay_red(const Lamps& lamps, core::Instant now) const {
  const core::LightsPlan& plan = plan_of(scenario_);
  const core::Duration round = (plan.green + plan.yellow + plan.all_red) * plan.phases();
  return lamps.lit.empty() && now - lamps.red_since > round * (plan.order == core::PhaseOrder::round_robin ? 1 : 2);
}

StoryLine LampLines::red_line(core::Member node, const Lamps& lamps, const std::string& how_long) const {
  const std::string text = "all lamps of " + scenario_.group.members[node].name + " are red, and stay so " + how_long;
  return {lamps.red_since, core::Kind::light, node, text, told_red_, told_red_ ? Stays::no : Stays::always};
}

std::vector<StoryLine> LampLines::lines(core::Instant end) const {
  std::vector<StoryLine> all = lines_;
  for (const auto& [node, lamps] : of_node_)
    if (stay_red(lamps, end)) all.push_back(red_line(node, lamps, "to the end"));
  return all;
}

}  // namespace tools
