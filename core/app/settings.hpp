// Which applications a group runs, and their settings. All members agree on them before they start.
#pragma once

#include <cstddef>

#include "core/apps/city/plan.hpp"

namespace core {

// A new application gets a member here and a line in registry.cpp.
struct AppSettings {
  CityPlan city;           // emergency dispatch and traffic lights
  bool key_value = false;  // the key-value store runs; it has no settings

  // False: a group of this size cannot use them.
  [[nodiscard]] bool valid(std::size_t members) const { return city.valid(members); }
  static void fields(auto& m, auto&& visit) { visit("city", m.city), visit("key_value", m.key_value); }
};

}  // namespace core
