// Receives what the network brings. Called on the thread that runs the network's io_context.
#pragma once

#include <string_view>

#include "core/message/message.hpp"

namespace net {

class MessageHandler {
 public:
  // `written`: the message in binary form, valid during the call; empty if it arrived as JSON.
  virtual void on_message(core::Message message, std::string_view written) = 0;
  // The connection to or from that member broke, or was refused.
  virtual void on_link_down(core::Member peer) = 0;

 protected:
  ~MessageHandler() = default;
};

}  // namespace net
