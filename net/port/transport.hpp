// Carries the messages of a node to other members.
#pragma once

#include <string_view>

#include "core/message/message.hpp"

namespace net {

class Transport {
 public:
  // Queues a message for a member; `written` is the same message, encoded. flush() sends what is queued.
  virtual void send(core::Member to, const core::Message& message, std::string_view written) = 0;
  virtual void flush() = 0;
  virtual void close() = 0;

 protected:
  ~Transport() = default;
};

}  // namespace net
