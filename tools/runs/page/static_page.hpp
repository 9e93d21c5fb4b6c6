// HTML pages without scripts: grades.
#pragma once

#include <string>

namespace tools {

// `tag` may have attributes after its name. `content` is HTML: see markup_text().
std::string element(const std::string& tag, const std::string& content);

// One file that needs nothing else.
std::string static_page(const std::string& title, const std::string& body);

}  // namespace tools
