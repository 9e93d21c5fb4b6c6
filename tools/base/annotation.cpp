#include "tools/base/annotation.hpp"

#include <iostream>

#include "tools/base/inert_text.hpp"
#include "tools/base/terminal.hpp"

namespace tools {
namespace {

std::string percent_encoded(std::string_view text, std::string_view special) {
  constexpr std::string_view kHex = "0123456789ABCDEF";
  std::string out;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    out +=
        special.find(c) == std::string_view::npos ? std::string{c} : std::string{'%', kHex[byte / 16], kHex[byte % 16]};
  }
  return out;
}

}  // namespace

void annotate(const Annotation& annotation) {
  if (environment_variable("GITHUB_ACTIONS") != "true") return;
  std::cerr << (annotation.warning ? "::warning" : "::error") +
                   (" file=" + percent_encoded(inert_text(annotation.file), "%\r\n:,")) +
                   ",line=" + std::to_string(annotation.line) +
                   "::" + percent_encoded(inert_text(annotation.message), "%\r\n") + "\n";
}

}  // namespace tools
