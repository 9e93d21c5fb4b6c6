// The results of shards that are to be merged, of `fuzz` or of `check`: they must be of one job, and complete.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tools/base/shard.hpp"

namespace tools {

class ShardSet {
 public:
  // What all shards of a job have in common.
  struct Mark {
    const char* name;  // as in "is of another NAME than"
    std::string value;
  };

  // Throws BadInput if the file does not belong to those before it. REQUIRES: all have marks of the same names.
  void add(const std::string& file, const Shard& shard, std::vector<Mark> marks);
  // Throws BadInput that lists the missing shards. `where`: they were looked for; `command`: that makes them.
  void require_all(const std::string& where, const std::string& command) const;

 private:
  std::map<std::uint32_t, std::string> files_;  // by index
  std::string first_file_;
  std::vector<Mark> marks_;
  std::uint32_t count_ = 0;
};

}  // namespace tools
