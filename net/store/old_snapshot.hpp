// Stores of version 2 and before have snapshots with another table of results, or with none.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace net {

// A snapshot of any version as it is written now. Nothing if the bytes are no snapshot of a group of `members`.
std::optional<std::string> convert_old_snapshot(std::string_view bytes, std::size_t members);

}  // namespace net
