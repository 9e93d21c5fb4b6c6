#include "net/member/changed_settings.hpp"

#include "core/app/applications.hpp"
#include "core/app/payload.hpp"
#include "core/apps/city/city.hpp"
#include "core/apps/key_value/on_demand_store.hpp"
#include "core/base/bad_input.hpp"
#include "core/library/user_application.hpp"

namespace tools {
namespace {

// See core::Applications::save().
std::string without_store(const std::string& states) {
  constexpr std::string_view head = core::OnDemandStore::kStateHead;
  const auto both = core::value_in<std::pair<std::string, std::string>>(states);
  if (both && both->second.starts_with(head)) return both->first;
  return states.starts_with(head) ? "" : states;
}

std::string settings_in(const core::Snapshot& snapshot) {
  const std::string state = without_store(snapshot.applications.substr());
  if (state.empty()) return "--dispatch off and without `lights`";
  const auto city = core::value_in<core::CityState>(state);
  if (!city) return "other applications";
  const auto& crossings = city->lights.intersections();
  if (crossings.empty()) return "--dispatch on and without `lights`";
  return "`lights: {intersections: " + std::to_string(crossings.size()) +
         ", approaches: " + std::to_string(crossings.front().approaches.size()) + "}`";
}

}  // namespace

void refuse_changed_settings(const std::filesystem::path& folder, const core::Config& config,
                             const core::Snapshot& snapshot) {
  if (core::applications_of(config, 0).adopt(snapshot.applications)) return;
  if (config.apps.of<core::UserPlan>().factory)
    throw BadInput("bellwether: " + folder.string() +
                   ": has a snapshot that the application's restore() refuses; start the version that wrote it");
  throw BadInput(
      "bellwether: " + folder.string() + ": has a snapshot that was made with " + settings_in(snapshot) +
      ", and that cannot change any more; start the node with those settings, or found a new group in other folders");
}

}  // namespace tools
