// Where a consumer is, and in which history. FILE has only the number of the next event, so scripts can read and set
// it. FILE.check has lines of such a number, the id of the group, and a checksum of the event before; "-": unknown.
#pragma once

#include <string>

#include "core/base/ids.hpp"

namespace tools {

struct Cursor {
  static constexpr std::string_view kUnknown = "-";

  core::Seq next = 0;
  std::string group_id{kUnknown}, previous{kUnknown};
  bool has_read = false;  // the event before `next`: so the group has had it

  // Both throw BadInput. A missing file changes nothing.
  void load(const std::string& file);
  void save(const std::string& file);

  std::string saved;  // the line for the number that is in the file
};

}  // namespace tools
