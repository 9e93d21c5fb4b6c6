// The fault `liar`: a true message is followed by a forged one, which contradicts it or cannot be true by itself.
// Lies that could be true are not told: no protocol for crash faults withstands them (core/node/lies.hpp).
#pragma once

#include <optional>

#include "core/group/config.hpp"
#include "core/message/message.hpp"

namespace sim {

// What `to` gets right after this message of a liar, if anything. It passes core::validate(). The choice depends on the
// arguments only, so a liar changes no random stream of the run.
std::optional<core::Message> forgery_after(const core::Message& truth, core::Member to, const core::Config& group);

}  // namespace sim
