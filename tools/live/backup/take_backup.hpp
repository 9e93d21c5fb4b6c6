// `backup`: copies the state of a running group to a file.
#pragma once

#include "net/member/node_options.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {

struct BackupOptions {
  ContactOptions contact;
  std::string file;
  core::Duration timeout = core::Duration::s(15);
};

// Throws BadInput if the file cannot be written.
ExitCode take_backup(const BackupOptions& options);

}  // namespace tools
