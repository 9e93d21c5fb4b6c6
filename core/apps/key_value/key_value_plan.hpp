// Whether a group runs the key-value store, which has no settings: see core/group/app_settings.hpp.
#pragma once

#include "core/group/app_settings.hpp"

namespace core {

struct KeyValuePlan {
  static constexpr std::string_view kName = "kv";
  bool on = false;
  bool on_demand = false;  // see on_demand_store.hpp; it is no setting, since older releases must agree with those

  [[nodiscard]] Settings settings() const { return on ? Settings{{"kv", "on"}} : Settings{}; }
  void add_to(Applications& apps, const Config& config, Member self) const;
};

}  // namespace core
