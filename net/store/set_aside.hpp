// Stores that a node has given up stay beside its new one, as STORE.damaged-N or STORE.outdated-N. N is the incarnation
// with which the node began again. Release c8f2b2e2 also called stores damaged that are whole: these can be taken up.
#pragma once

#include <filesystem>
#include <optional>

#include "net/store/recover_store.hpp"

namespace net {

enum class SetAside : std::uint8_t { damaged, outdated };

// Returns the new name of the store.
std::string set_aside(const std::filesystem::path& file, SetAside why, std::uint64_t incarnation);

struct WholeStore {
  std::filesystem::path file;
  core::PersistentState state;
};

// The store that the node had before it lost its memory, if that is whole and the node has taken no part in its group
// since. `present`: the state in `file`. Throws StoreError.
std::optional<WholeStore> find_whole_store(const std::filesystem::path& file, const StoreOwner& owner,
                                           const core::PersistentState& present);

// Copies that state into the new store, in one batch. The node keeps its new incarnation, which others may know by now.
void take_up(const core::PersistentState& whole, RecoveredStore& into);

}  // namespace net
