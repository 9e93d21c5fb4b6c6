// `remove`: removes a member from a live group.
#pragma once

#include <string>

#include "net/member/node_options.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {

struct RemoveOptions {
  ContactOptions contact;
  std::string name;
};

// Asks until the member is removed: one node after another, if one does not answer.
ExitCode remove_member(const RemoveOptions& options);

}  // namespace tools
