// Makes the event for a step of a crash. Its type names the step, "dispatch.queued"; the other events of the city have
// a kType (core/app/payload.hpp).
#pragma once

#include <string>

#include "core/app/payload.hpp"
#include "core/apps/city/dispatch.hpp"

namespace core {

inline Submission event_of(const StepTaken& taken, std::vector<EventId> depends_on) {
  return {std::move(depends_on), "dispatch." + std::string{name_of(taken.step)}, bytes_of(taken)};
}

}  // namespace core
