// Splits the file of a history into its entries: a list of objects, or objects one after the other, in JSON or EDN.
#pragma once

#include <string>
#include <vector>

#include "sim/text/json.hpp"

namespace tools {

struct FileEntry {
  Json json;           // an object
  std::size_t line;    // where it begins, from 1
  std::size_t number;  // from 0, as Jepsen's `index`
};

// "-" is stdin. Throws BadInput.
std::vector<FileEntry> read_entries(const std::string& path);

}  // namespace tools
