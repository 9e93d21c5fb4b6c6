// `kv`: one operation of the key-value store of a live group.
#pragma once

#include "core/apps/key_value/operation.hpp"
#include "net/member/node_options.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {

struct KeyValueOptions {
  ContactOptions contact;
  core::KeyValueOperation operation;
  core::Duration timeout = core::Duration::s(15);
  bool json = false;
  bool raw = false;  // no line end follows a value
};

// Throws BadInput if no node accepts it.
ExitCode run_key_value(const KeyValueOptions& options);

}  // namespace tools
