// Entries as one line that is no JSON, for members that copy the history: their binary encoding, with line ends
// escaped.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/event/event.hpp"

namespace net {

std::string raw_line_of(const std::vector<core::Entry>& entries);
// Nothing: it is another line.
std::optional<std::vector<core::Entry>> entries_in_raw_line(std::string_view line);

}  // namespace net
