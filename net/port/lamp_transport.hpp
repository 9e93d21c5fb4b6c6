// Carries a node's commands to its lamps.
#pragma once

#include "core/apps/city/lamp.hpp"

namespace net {

class LampTransport {
 public:
  virtual void send(const core::LampCommand& command) = 0;

 protected:
  ~LampTransport() = default;
};

}  // namespace net
