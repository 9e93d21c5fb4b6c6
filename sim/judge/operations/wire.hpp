// Lines of Maelstrom's protocol: one JSON object each, {"src": "c1", "dest": "n0", "body": {...}}.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/base/text/json.hpp"

namespace tools {

struct WireMessage {
  std::string src, dest;
  Json body;  // an object
};

// A line that a node has printed.
struct NodeLine {
  std::optional<WireMessage> message;  // none: the line is no message
  std::string rule;                    // the name of what is wrong with the line; empty: nothing
  std::string detail;                  // goes after "n1 printed "
};
[[nodiscard]] NodeLine read_line(std::string_view line);

// A line for a node, without a line end. The same arguments give the same bytes.
[[nodiscard]] std::string write_line(std::uint64_t id, std::string_view src, std::string_view dest, const Json& body);

constexpr std::size_t kMaxNesting = 500;  // code that walks over JSON is recursive

// The bytes up to the end of the first list or object, or all if it has none. No value: it is nested too deeply.
[[nodiscard]] std::optional<std::size_t> size_of_value(std::string_view text);

// Json rounds integers above 64 bits. Marked, they are texts in it, and so stay as they were printed. That is how the
// bodies of all requests and answers have them.
[[nodiscard]] std::string mark_long_integers(std::string_view line);
[[nodiscard]] std::string unmark_long_integers(std::string text);
// A body or a part of one as JSON, without marks.
[[nodiscard]] std::string body_text(const Json& json);

// "(no type)" if it has none.
[[nodiscard]] std::string type_in(const Json& body);

// The beginning of a text in quotes, all of it printable.
[[nodiscard]] std::string excerpt_of(std::string_view text);

}  // namespace tools
