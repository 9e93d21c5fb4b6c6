// The format of recordings has lamps as the only devices. Bytes of any other device are recorded as those of a lamp
// whose fields are all zero.
#pragma once

#include "core/app/payload.hpp"
#include "core/apps/city/lamp.hpp"
#include "net/runtime/input.hpp"

namespace net {

inline core::LampCommand as_lamp(const core::DeviceCommand& command) {
  return core::value_in<core::LampCommand>(command.bytes).value_or(core::LampCommand{});
}

inline core::LampReport as_lamp(const DeviceReport& report) {
  return core::value_in<core::LampReport>(report.bytes).value_or(core::LampReport{});
}

}  // namespace net
