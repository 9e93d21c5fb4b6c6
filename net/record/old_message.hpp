// Messages as the recordings of release b5195b8f have them.
#pragma once

#include <optional>

#include "core/base/codec.hpp"
#include "core/message/message.hpp"

namespace net {

// Fields that were added since keep their defaults, so the result is to be looked at, not to be given to a node.
// Nothing: the bytes are no such message.
std::optional<core::Message> get_old_message(core::Reader& in, std::size_t members);

}  // namespace net
