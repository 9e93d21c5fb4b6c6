// Text inside XML and HTML.
#pragma once

#include <string>
#include <string_view>

namespace tools {

// As text or as the value of an attribute. What XML cannot contain, such as control characters and bytes that are no
// UTF-8, becomes a replacement character.
std::string markup_text(std::string_view text);

}  // namespace tools
