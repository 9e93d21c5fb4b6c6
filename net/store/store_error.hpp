#pragma once

#include <stdexcept>
#include <string>

namespace net {

// An operation on the file failed. what() tells why and what to do.
struct StoreError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

// The file belongs to the node, but its content is damaged: the node has lost its state. See Store::forget().
struct StoreDamaged : StoreError {
  using StoreError::StoreError;
};

// The file is complete, but was copied to where it is: it may be older than the original.
struct StoreCopied : StoreError {
  explicit StoreCopied(const std::string& file)
      : StoreError(file +
                   ": is a copy, and may be an old one. If it is the newest state of this node, or the whole group "
                   "is being restored, start it with --moved. If it is old and the other members have the group's "
                   "state, empty its folder: it gets that state from them") {}
};

// The file may be complete, but the node is known to have had a later state.
struct StoreOutdated : StoreDamaged {
  using StoreDamaged::StoreDamaged;
};

// Another process has begun as this node, with another store.
struct StoreReplaced : StoreError {
  using StoreError::StoreError;
};

}  // namespace net
