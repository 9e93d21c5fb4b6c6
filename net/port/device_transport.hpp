// Carries a node's commands to its devices, such as lamps.
#pragma once

#include "core/app/application.hpp"

namespace net {

class DeviceTransport {
 public:
  virtual void send(const core::DeviceCommand& command) = 0;

 protected:
  ~DeviceTransport() = default;
};

}  // namespace net
