// The default of `node --give-back`. An original client notices a dead server within 30 s, and needs up to 14 s more to
// find another one.
#pragma once

#include "core/apps/city/plan.hpp"
#include "core/group/config.hpp"
#include "core/group/settings.hpp"

namespace core {

constexpr Duration kDefaultPatience = Duration::s(45);

// A node of 0.5.0 or earlier has the digest of 10 s if the default is left out, and that of 45 s if it is written out.
// A node with the default accepts both.
inline void set_synonym(Config& config) {
  Config other = config;
  DispatchPlan& dispatch = other.apps.of<CityPlan>().dispatch;
  if (dispatch.patience() != kDefaultPatience) return;
  for (const Duration told : {DispatchPlan{}.give_back, kDefaultPatience}) {
    dispatch = {.on = dispatch.on, .give_back = told};
    seal(other);
    if (other.digest != config.digest) config.synonym = other.digest;
  }
}

}  // namespace core
