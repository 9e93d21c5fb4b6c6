// `status`: shows the state of a live group.
#pragma once

#include "net/member/node_options.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {

struct StatusOptions {
  ContactOptions contact;
  bool json = false;
};

ExitCode show_status(const StatusOptions& options);

}  // namespace tools
