// All inputs of a node. Clock, sockets and disk reach it only through these.
#pragma once

#include <variant>

#include "core/apps/city/lamp.hpp"
#include "core/node/node.hpp"

namespace net {

struct Start {};
struct LinkDown {
  core::Member peer = core::kNobody;
};
struct TimerFired {};
struct Leave {};
struct Retire {};
struct Remove {
  core::Member member = core::kNobody;
};
using Input =
    std::variant<Start, core::Message, LinkDown, TimerFired, core::Submission, Leave, Retire, core::LampReport, Remove>;

// Gives the input to the node. Returns the id of an accepted submission, else a null id.
core::EventId apply(core::Node& node, core::Instant now, const Input& input, core::Effects& out);

}  // namespace net
