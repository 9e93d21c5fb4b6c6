#include "sim/programs/computer/terminal_text.hpp"

#include "sim/judge/operations/wire.hpp"

namespace tools::program {

std::string plain_text(std::string_view line) {
  std::string text;
  bool ascii = true;
  for (std::size_t at = 0; at < line.size() && text.size() < kLongestLogLine; ++at) {
    const auto byte = static_cast<unsigned char>(line[at]);
    if (byte == '\x1B' && line.substr(at + 1).starts_with('[')) {
      for (at += 2; at < line.size() && line[at] < '@';) ++at;
    } else if ((byte >= ' ' && byte != 0x7F) || byte == '\t') {
      text += line[at];
      ascii = ascii && byte < 0x80;
    }
  }
  return ascii ? text : as_utf8(text);
}

}  // namespace tools::program
