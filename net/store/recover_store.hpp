// Opens a node's store at a start, whatever has happened to it.
#pragma once

#include <memory>
#include <string>

#include "net/store/store.hpp"

namespace net {

struct RecoveredStore {
  std::unique_ptr<Store> store;
  core::PersistentState state;  // what the node starts with
  std::string damage;           // why the node has lost its memory; empty: it has not
};

struct StoreOwner {
  const core::Config& config;  // outlives the store
  core::Member self;
  std::string group;
};

// A store that is damaged or outdated is moved away, for people who want to examine it. The new one is that of a node
// that has lost its memory and begins again with the incarnation `fresh`, or a later one. `last`: see StoreStart.
// Throws StoreError if there can be no store.
RecoveredStore recover_store(const std::filesystem::path& file, const StoreOwner& owner, CopiedStore copied,
                             std::uint64_t last, std::uint64_t fresh);

}  // namespace net
