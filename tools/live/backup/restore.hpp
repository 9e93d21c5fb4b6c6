// `restore`: prepares the data directory of the first member of a new group. See net/backup/restored_group.hpp.
#pragma once

#include <string>

namespace tools {

struct RestoreOptions {
  std::string source;  // a backup, or the data directory of a surviving member
  std::string data;
};

// Throws BadInput, and then has changed nothing.
void restore(const RestoreOptions& options);

}  // namespace tools
