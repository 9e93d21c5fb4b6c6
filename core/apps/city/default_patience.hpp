// The default of `node --give-back`. An original client notices a dead server within 30 s, and needs up to 14 s more to
// find another one.
#pragma once

#include "core/apps/city/plan.hpp"
#include "core/group/config.hpp"
#include "core/group/settings.hpp"

namespace core {

constexpr Duration kDefaultPatience = Duration::s(45);

// Released nodes have one digest if the default is written out, and another if not. A node accepts both.
inline void set_synonym(Config& config) {
  Config other = config;
  DispatchPlan& dispatch = other.apps.of<CityPlan>().dispatch;
  if (dispatch.patience() != kDefaultPatience) return;
  dispatch.give_back = dispatch.give_back == kDefaultPatience ? DispatchPlan{}.give_back : kDefaultPatience;
  seal(other);
  config.synonym = other.digest;
}

}  // namespace core
