// Stretches of a run's time.
#pragma once

#include "core/base/ids.hpp"
#include "core/base/time.hpp"

namespace sim {

struct Span {
  core::Instant from, to;  // `to` is never() while it lasts

  [[nodiscard]] core::Duration length() const { return to - from; }
};

// A time in which two running nodes both lead. The second has begun to lead, or has resumed, at its start.
struct TwoLeaders : Span {
  core::Member first = core::kNobody, second = core::kNobody;
};

}  // namespace sim
