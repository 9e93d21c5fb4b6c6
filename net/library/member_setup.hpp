// Checks the options of a bellwether::Member, and turns them into those of a node.
#pragma once

#include "net/member/member_host.hpp"

namespace bellwether {

// Throws BadInput.
MemberHost::Setup setup_of(const MemberOptions& options, const AppFactory& app, std::unique_ptr<Transport> transport);

}  // namespace bellwether
