// In a usual handover, two nodes lead while a message travels. Reports do not put that forward.
#pragma once

#include "core/base/time.hpp"

namespace tools {

constexpr core::Duration kBriefOverlap = core::Duration::ms(250);

}  // namespace tools
