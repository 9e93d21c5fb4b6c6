// A YAML file as a plain tree, the only form in which the decoder sees it. Size, depth and number of nodes are limited,
// with aliases counted as copies.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace sim::yaml {

// A text that adds to a scenario file: one that it includes, or a value from the command line.
struct Source {
  std::string name, text;
};

struct Node {
  enum class Kind : std::uint8_t { null, scalar, list, map } kind = Kind::null;
  bool plain = true;               // scalar: written without quotes
  int line = 1, column = 1;        // where it begins, from 1; the column counts bytes
  std::string text;                // scalar
  std::vector<Node> keys;          // map: keys[i] names items[i]; always scalars
  std::vector<Node> items;         // list, map
  const Source* source = nullptr;  // null: the scenario file itself

  [[nodiscard]] bool scalar() const { return kind == Kind::scalar; }
  [[nodiscard]] bool list() const { return kind == Kind::list; }
  [[nodiscard]] bool map() const { return kind == Kind::map; }
  // The index of a key; keys.size() if there is none.
  [[nodiscard]] std::size_t index_of(std::string_view key) const;
};

// A new node, whose mistakes are reported at `place`.
inline Node node_at(const Node& place, Node::Kind kind, std::string_view text = "") {
  return {kind, true, place.line, place.column, std::string{text}, {}, {}, place.source};
}

// Why a text cannot be read as a YAML document.
struct Refusal {
  int line = 1, column = 1;  // as in Node
  std::string message;
};

// Parses a text with one document. Aliases become copies, and merge keys (<<) are resolved. Tags of applications,
// several documents and too large texts are refused.
std::variant<Node, Refusal> parse(std::string_view text, const Source* source = nullptr);

}  // namespace sim::yaml
