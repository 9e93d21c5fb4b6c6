#include "sim/scenario/yaml_tree.hpp"

#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <sstream>
#include <utility>

#include "sim/scenario/text_check.hpp"
#include "sim/scenario/yaml_quirks.hpp"
#include "sim/scenario/yaml_slips.hpp"

namespace sim::yaml {
namespace {

constexpr std::size_t kMaxDepth = 32;
constexpr std::size_t kMaxNodes = 200'000;  // of a short text; else one for each four bytes
constexpr std::size_t kMaxText = 64 << 20;  // bytes of all values
constexpr int kMaxDocuments = 8;  // all but one of them empty; at some mistakes the parser finds them for ever

// Unlike other refusals, it does not depend on what follows in the text.
struct OverLimit : Refusal {};

std::size_t most_values(std::string_view text) {
  return std::max(kMaxNodes, text.size() / 4);
}

Refusal refusal(const YAML::Mark& mark, std::string message) {
  return {mark.line + 1, mark.column + 1, std::move(message)};
}

std::size_t size_of(const Node& node) {
  std::size_t size = 1 + node.keys.size();
  for (const Node& item : node.items) size += size_of(item);
  return size;
}

std::size_t text_in(const Node& node) {
  std::size_t bytes = node.text.size();
  for (const Node& key : node.keys) bytes += key.text.size();
  for (const Node& item : node.items) bytes += text_in(item);
  return bytes;
}

std::size_t depth_of(const Node& node) {
  std::size_t depth = 0;
  for (const Node& item : node.items) depth = std::max(depth, depth_of(item));
  return depth + 1;
}

// Replaces `<<` by the keys of the maps that it names. Keys of the map itself win, then those of earlier maps
// (yaml.org/type/merge.html).
void resolve_merge_keys(Node& map) {
  if (map.index_of("<<") == map.keys.size()) return;
  std::vector<Node> keys = std::exchange(map.keys, {}), items = std::exchange(map.items, {});
  std::set<std::string> taken;
  for (const Node& key : keys) taken.insert(key.text);
  const auto add = [&](Node& key, Node& item) {
    map.keys.push_back(std::move(key));
    map.items.push_back(std::move(item));
  };
  for (std::size_t i = 0; i < keys.size(); ++i) {
    if (keys[i].text != "<<" || !keys[i].plain) {
      add(keys[i], items[i]);
      continue;
    }
    for (Node& other : items[i].list() ? std::span{items[i].items} : std::span{&items[i], 1}) {
      if (!other.map())
        throw Refusal{keys[i].line, keys[i].column,
                      "<<: expected keys with values, or a list of such, as in '<<: *base'"};
      for (std::size_t k = 0; k < other.keys.size(); ++k)
        if (taken.insert(other.keys[k].text).second) add(other.keys[k], other.items[k]);
    }
  }
}

// Builds the tree from the parser's events, and stops the parser (by throwing a Refusal) before
// nesting or aliases grow beyond bounds. The parser recurses only after it has told us of a new level.
class Builder : public YAML::EventHandler {
 public:
  Builder(std::string_view text, const Source* source) : source_{source}, most_{most_values(text)} {}

  Node take() { return std::move(root_); }
  [[nodiscard]] bool empty() const { return documents_ == 0; }

  void OnDocumentStart(const YAML::Mark& mark) override {
    document_ = mark;
    if (++documents_ > kMaxDocuments) throw second_document();
  }
  void OnDocumentEnd() override {}
  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override { add(made(mark, Node::Kind::null), anchor); }
  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                const std::string& value) override {
    const std::string_view type = type_of(mark, tag);
    if (type == "null") return OnNull(mark, anchor);
    Node node = made(mark, Node::Kind::scalar);
    node.plain = type != "!" && type != "str";
    node.text = with_whole_characters(value);
    count(mark, 0, value.size());
    add(std::move(node), anchor);
  }
  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    const auto known = anchors_.find(anchor);
    if (known == anchors_.end()) throw refusal(mark, "this alias stands inside the value that it names");
    if (open_.size() + depth_of(known->second) > kMaxDepth)
      throw OverLimit{refusal(mark, "nested deeper than 32 levels")};
    count(mark, size_of(known->second), text_in(known->second));
    add(known->second, 0);
  }
  void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value) override {
    open(mark, tag, anchor, Node::Kind::list);
  }
  void OnSequenceEnd() override { close(); }
  void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value) override {
    open(mark, tag, anchor, Node::Kind::map);
  }
  void OnMapEnd() override { close(); }

 private:
  struct Open {
    Node node;
    YAML::anchor_t anchor;
  };

  // The parser says "?" for plain and "!" for quoted values; anything else was written by the user.
  static std::string_view type_of(const YAML::Mark& mark, std::string_view tag) {
    if (tag.size() <= 1) return tag;
    for (const std::string_view type : {"str", "int", "float", "bool", "null", "seq", "map"})
      if (tag == "tag:yaml.org,2002:" + std::string{type}) return type;
    throw refusal(mark, "of tags only those of JSON's types are supported, such as !!str; leave it out");
  }

  [[nodiscard]] Refusal second_document() const {
    return refusal(document_,
                   "what follows here is a second document; a file holds one scenario (is a ':' without a space after "
                   "it?)");
  }

  void count(const YAML::Mark& mark, std::size_t nodes, std::size_t bytes) {
    nodes_ += nodes;
    bytes_ += bytes;
    if (nodes_ <= most_ && bytes_ <= kMaxText) return;
    const std::string values = most_ > kMaxNodes ? "one value for every 4 bytes" : std::to_string(most_) + " values";
    const std::string limit = nodes_ > most_ ? values : "64 MiB of text";
    throw OverLimit{refusal(mark, "more than " + limit + ", aliases written out; no scenario needs that")};
  }

  Node made(const YAML::Mark& mark, Node::Kind kind) {
    if (root_.kind != Node::Kind::null && kind != Node::Kind::null) throw second_document();
    count(mark, 1, 0);
    Node node;
    node.kind = kind;
    node.source = source_;
    node.line = mark.line + 1;
    node.column = mark.column + 1;
    return node;
  }

  void open(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor, Node::Kind kind) {
    type_of(mark, tag);
    if (open_.size() == kMaxDepth) throw OverLimit{refusal(mark, "nested deeper than 32 levels")};
    open_.push_back({made(mark, kind), anchor});
  }

  void close() {
    Open done = std::move(open_.back());
    open_.pop_back();
    resolve_merge_keys(done.node);
    add(std::move(done.node), done.anchor);
  }

  void add(Node node, YAML::anchor_t anchor) {
    if (anchor != 0) {
      count({}, size_of(node), text_in(node));
      anchors_[anchor] = node;
    }
    if (open_.empty()) {
      if (root_.kind == Node::Kind::null) root_ = std::move(node);
      return;
    }
    Node& parent = open_.back().node;
    const bool key = parent.map() && parent.keys.size() == parent.items.size();
    if (key && !node.scalar()) throw Refusal{node.line, node.column, "a key must be a word"};
    (key ? parent.keys : parent.items).push_back(std::move(node));
  }

  const Source* source_;
  Node root_;
  std::vector<Open> open_;
  std::map<YAML::anchor_t, Node> anchors_;
  std::size_t most_, nodes_ = 0, bytes_ = 0;
  YAML::Mark document_;
  int documents_ = 0;
};

// The parser's words for the commonest slips, said for people.
std::string in_plain_words(const std::string& message) {
  static const std::map<std::string, std::string> words{
      {"illegal map value", "a ':' where none can stand; is the line indented rightly, or a quote missing?"},
      {"end of map not found", "this line does not fit the keys above it; indent it as they are, as 'key: value'"},
      {"end of sequence not found", "this line does not fit the list above it; indent it as the other '- ' lines are"},
      {"end of map flow not found", "a ',' or a '}' is missing before this"},
      {"end of sequence flow not found", "a ',' or a ']' is missing before this"},
      {"illegal EOF in scalar", "the file ends inside a quoted text; a closing quote is missing"},
      {"the referenced anchor is not defined", "no anchor (&) of this name stands before the alias"},
      {"unknown token", "this character cannot begin a value; put the value in quotes"},
  };
  if (message.starts_with("invalid unicode")) return "this escape is no character; write it as in \\U0001F600";
  const auto found = words.find(message.substr(0, message.find(": ")));  // yaml-cpp 0.9 adds the anchor's name
  return found == words.end() ? "not valid YAML: " + message : found->second;
}

// The parser takes `seed 5` or `seed:5` for a key without a value, if no other key follows in its map or in its item.
bool has_glued_key(const Node& node, std::optional<int> line = std::nullopt) {
  for (std::size_t i = 0; i < node.keys.size(); ++i) {
    const Node& key = node.keys[i];
    const bool is_glued = key.plain && key.text.find_first_of(" :=\xC2") != std::string::npos;
    if (is_glued && node.items[i].kind == Node::Kind::null && key.line == line.value_or(key.line)) return true;
  }
  return std::ranges::any_of(node.items, [&](const Node& item) { return has_glued_key(item, line); });
}

// The slip that has led to a refusal, or else that itself.
Refusal where_it_began(std::string_view text, const Refusal& noticed) {
  const std::optional<Refusal> slip = first_slip(text);
  return slip && slip->line <= noticed.line ? *slip : noticed;
}

// At the last character that is no blank.
Refusal refusal_at_end(std::string_view text, std::string message) {
  text = text.substr(0, text.find_last_not_of(" \r\n") + 1);
  const std::size_t line_feed = text.find_last_of('\n');
  const std::size_t begin = line_feed == std::string_view::npos ? 0 : line_feed + 1;
  const int line = 1 + static_cast<int>(std::count(text.begin(), text.end(), '\n'));
  return {line, std::max(1, static_cast<int>(text.size() - begin)), std::move(message)};
}

void feed_bytes(const std::string& bytes, Builder& builder) {
  std::istringstream in{bytes};
  YAML::Parser parser(in);
  while (parser.HandleNextDocument(builder)) {
  }
}

void feed(std::string_view text, Builder& builder) {
  // The comment ends the file with neither a blank nor a ':'. After a blank the parser takes an open quote for closed.
  feed_bytes(with_joined_surrogates(text) + (text.ends_with('\n') ? "#" : "\n#"), builder);
}

std::variant<Node, Refusal> parse_wide(std::string_view text, const Source* source) {
  Refusal problem{1, 1, "it has no keys with values"};
  try {
    Builder builder(text, source);
    feed_bytes(std::string{text}, builder);
    if (!builder.empty())
      if (Node root = builder.take(); root.map() || root.list()) return root;
  } catch (const Refusal& refused) {
    problem = refused;
  } catch (const YAML::Exception& error) {
    problem = refusal(error.mark, in_plain_words(error.msg));
  }
  problem.message += "; the file is not UTF-8, and was read as UTF-16 or UTF-32. As UTF-8 it gets more exact messages";
  return problem;
}

std::optional<Refusal> early_refusal(std::string_view text) try {
  const std::string beginning = suspect_beginning(text, most_values(text));
  Builder builder(beginning, nullptr);
  if (!beginning.empty()) feed(beginning, builder);
  return std::nullopt;
} catch (const OverLimit& refused) {
  return refused;
} catch (const Refusal&) {
  return std::nullopt;
} catch (const YAML::Exception&) {
  return std::nullopt;
}

}  // namespace

std::size_t Node::index_of(std::string_view key) const {
  return static_cast<std::size_t>(std::ranges::find(keys, key, &Node::text) - keys.begin());
}

std::variant<Node, Refusal> parse(std::string_view text, const Source* source) {
  if (const auto problem = text_problem(text)) return *problem;
  if (is_wide(text)) return parse_wide(text, source);
  const Refusal fence{line_of_markdown_fence(text), 1,
                      "this is a Markdown fence, not YAML; keep only the lines between the two ```"};
  const bool may_be_in_a_value = text.find_first_of("\"'[{") < text.find("\n```") && fence.line > 1;
  if (fence.line > 0 && !may_be_in_a_value) return fence;
  if (const auto comment = comment_in_json(text)) return *comment;
  if (const auto refused = early_refusal(text)) return *refused;
  Builder builder(text, source);
  try {
    feed(text, builder);
  } catch (const OverLimit& refused) {
    return refused;
  } catch (const Refusal& refused) {
    return where_it_began(text, refused);
  } catch (const YAML::Exception& error) {
    if (fence.line > 0 && error.mark.line + 1 >= fence.line && error.mark.line <= fence.line) return fence;
    const int line = error.mark.line + 1, tab = column_of_indenting_tab(text, line);
    if (tab > 0 && error.msg.starts_with("illegal") && error.msg != "illegal EOF in scalar") {
      const std::string mended = without_tabs_in_empty_lines(text);
      if (mended != text) return parse(mended, source);
      return where_it_began(text, {line, tab, "a tab in the indentation; YAML wants spaces"});
    }
    const bool at_end = error.mark.pos >= static_cast<int>(text.size());
    const std::string message = in_plain_words(error.msg);
    return where_it_began(text, at_end ? refusal_at_end(text, message) : refusal(error.mark, message));
  }
  if (builder.empty()) return Refusal{1, 1, "the file is empty; the smallest scenario has 'version: 1' and 'nodes: 3'"};
  Node root = builder.take();
  if (has_glued_key(root))
    if (const auto slip = first_slip(text); slip && has_glued_key(root, slip->line)) return *slip;
  return root;
}

}  // namespace sim::yaml
