// What `bellwether node` adds to a member, as far as its options ask for it: the city, the HTTP server, printed events.
#pragma once

#include "net/member/extension.hpp"

namespace tools {

// Throws BadInput if the HTTP port cannot be had.
Extensions node_extensions(const ExtensionContext& context);

}  // namespace tools
