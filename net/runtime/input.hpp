// All inputs of a node. Clock, sockets and disk reach it only through these.
#pragma once

#include <string>
#include <variant>

#include "core/node/node.hpp"

namespace net {

struct Start {};
struct LinkDown {
  core::Member peer = core::kNobody;
};
struct TimerFired {};
struct Leave {};
struct Retire {};
struct BeginGathering {};
struct EndGathering {};
struct Remove {
  core::Member member = core::kNobody;
};
struct DeviceReport {
  std::string bytes;  // only the application knows what they mean
};
using Input = std::variant<Start, core::Message, LinkDown, TimerFired, core::Submission, Leave, Retire, DeviceReport,
                           Remove, BeginGathering, EndGathering>;

// Gives the input to the node. Returns the id of an accepted submission, else a null id.
core::EventId apply(core::Node& node, core::Instant now, Input&& input, core::Effects& out);

}  // namespace net
