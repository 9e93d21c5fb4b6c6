#include "core/group/settings.hpp"
#include "core/app/applications.hpp"
#include "core/apps/city/city.hpp"

namespace core {
namespace {

// "4 intersections of 4 approaches, ...".
std::string text_of(const LightsPlan& plan) {
  return std::to_string(plan.intersections) + " intersections of " + std::to_string(plan.approaches) +
         " approaches, green " + in_whole_units(plan.green) + ", yellow " + in_whole_units(plan.yellow) + ", all_red " +
         in_whole_units(plan.all_red) + ", min_green " + in_whole_units(plan.min_green) +
         (plan.order == PhaseOrder::demand ? ", by demand" : ", round robin") + (plan.leases ? "" : ", no leases") +
         ", from " + std::to_string(plan.corner.latitude) + " " + std::to_string(plan.corner.longitude) + " every " +
         std::to_string(plan.block) + (plan.keepers == 0 ? "" : " at " + std::to_string(plan.keepers) + " members");
}

}  // namespace

Settings CityPlan::settings() const {
  Settings settings;
  if (dispatch.on) settings.emplace_back("dispatch.give_back", in_whole_units(dispatch.patience()));
  if (lights.intersections > 0) settings.emplace_back("lights", text_of(lights));
  return settings;
}

void CityPlan::add_to(Applications& apps, const Config& config, Member self) const {
  if (!empty()) apps.add(std::make_unique<CityApplication>(config, self));
}

}  // namespace core
