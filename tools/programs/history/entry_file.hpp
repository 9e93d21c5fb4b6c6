// Splits the file of a history into its entries: a list of objects, or objects one after the other, in JSON or EDN.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "tools/programs/history/entries.hpp"

namespace tools {

using EntryUse = std::function<void(FileEntry&)>;

// Those of clients, without the nemesis. `text`: of the file `path`. Throws BadInput.
void for_each_entry(const std::string& path, std::string_view text, const EntryUse& use);

}  // namespace tools
