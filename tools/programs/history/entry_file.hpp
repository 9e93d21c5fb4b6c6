// Splits the file of a history into its entries: a list of objects, or objects one after the other, in JSON or EDN.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "sim/text/json.hpp"

namespace tools {

struct FileEntry {
  Json json;           // an object
  std::size_t line;    // where it begins, from 1
  std::size_t number;  // from 0, as Jepsen's `index`
};

using EntryUse = std::function<void(const FileEntry&)>;

// `text`: of the file `path`. Throws BadInput.
void for_each_entry(const std::string& path, std::string_view text, const EntryUse& use);

}  // namespace tools
