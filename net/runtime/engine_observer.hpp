// Observes all inputs and outputs of a node in their order, which is enough to replay it.
#pragma once

#include <string_view>

#include "core/step/effects.hpp"
#include "net/runtime/input.hpp"

namespace net {

class EngineObserver {
 public:
  // Called before the node gets the input. `now`: the node's clock. `written`: a message in binary form, if it arrived
  // so; else empty.
  virtual void on_input(core::Instant now, const Input& input, std::string_view written) = 0;
  // The outputs of all inputs so far come next, up to flush(). Inputs that come before that belong to the next batch.
  virtual void begin_outputs() = 0;
  // Outputs, in order.
  virtual void on_persist(const core::WriteAheadRecord& record) = 0;
  virtual void on_send(core::Member to, const core::Message& message, std::string_view written) = 0;
  virtual void on_record(const core::Record& fact) = 0;  // `at` is not set
  virtual void on_command(const core::DeviceCommand& command) = 0;
  // Called before any of these outputs leaves the node, except for those that need not wait for the disk. What was
  // observed must survive a crash of the process from now on.
  virtual void flush() = 0;

 protected:
  ~EngineObserver() = default;
};

}  // namespace net
