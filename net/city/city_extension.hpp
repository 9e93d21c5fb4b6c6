// Adds emergency dispatch and traffic lights to a member: their clients, their lamps, and their part of its status.
#pragma once

#include "net/member/extension.hpp"

namespace tools {

std::unique_ptr<Extension> city_extension(const ExtensionContext& context);

}  // namespace tools
