#include "sim/scenario/yaml_slips.hpp"

#include <algorithm>
#include <vector>

#include "core/base/text_input.hpp"
#include "sim/scenario/yaml_cursor.hpp"
#include "sim/scenario/yaml_quirks.hpp"

namespace sim::yaml {
namespace {

using Slip = std::optional<Refusal>;

Refusal slip_at(std::string_view text, std::size_t at, std::string message) {
  const std::string_view before = text.substr(0, at);
  const std::size_t line_begin = before.rfind('\n') + 1;
  return {static_cast<int>(std::ranges::count(before, '\n')) + 1, static_cast<int>(at - line_begin) + 1,
          std::move(message)};
}

bool begins_foreign_comment(std::string_view text) {
  return text.starts_with("//") || text.starts_with("/*");
}

Refusal foreign_comment(std::string_view text, std::size_t at) {
  return slip_at(text, at,
                 "'" + std::string{text.substr(at, 2)} +
                     "' begins no comment in JSON or YAML; delete the comment, or begin it with '#'");
}

Refusal not_closed(std::string_view text, std::size_t at) {
  if (text[at] == '{') return slip_at(text, at, "this '{' is not closed; a '}' is missing");
  if (text[at] == '[') return slip_at(text, at, "this '[' is not closed; a ']' is missing");
  return slip_at(text, at, std::string{"this quote is not closed; a "} + text[at] + " is missing");
}

Refusal no_space_after(std::string_view text, std::size_t at) {
  return slip_at(text, at, std::string{"a space is missing after this '"} + text[at] + "'");
}

// The value at `at` stands where a key should.
Refusal no_key(std::string_view text, std::size_t at) {
  if (begins_foreign_comment(text.substr(at))) return foreign_comment(text, at);
  if (text[at] == '-') return no_space_after(text, at);
  const std::size_t end = std::min(text.find_first_of(": =,}\t\r\n", at), text.size());
  if (text.substr(end).starts_with(':')) return no_space_after(text, end);
  return slip_at(text, end, "a ':' is missing here; write 'key: value'");
}

// It may be a comment of another language, or a space that is none to YAML.
bool may_be_no_value(std::string_view value) {
  return begins_foreign_comment(value) || (value.size() > 1 && core::utf8_length(value) == value.size());
}

// The value at `at` stands between a key and the lines that belong to that.
Refusal before_block(std::string_view text, std::size_t at) {
  if (begins_foreign_comment(text.substr(at))) return foreign_comment(text, at);
  return slip_at(text, at, "nothing can stand here, since indented keys or items follow");
}

// A lone quote is closed by the next one in the file. That one was meant to open a text, which then follows it.
Slip read_quoted(Cursor& cursor) {
  const std::size_t begin = cursor.at();
  if (!cursor.skip_quoted()) return not_closed(cursor.text(), begin);
  const bool spans_lines = cursor.text().substr(begin, cursor.at() - begin).find('\n') != std::string_view::npos;
  if (spans_lines && !cursor.ends_line() && !cursor.is_before(",]}")) return not_closed(cursor.text(), begin);
  return std::nullopt;
}

// Reads a [list] or {map}, with all that it holds.
class FlowReader {
 public:
  // `parent`: the column of the key or '-' whose value it is; -1: there is none.
  FlowReader(Cursor& cursor, int parent) : cursor_{cursor}, text_{cursor.text()}, parent_{parent} {}

  Slip read() {
    do {
      if (!cursor_.skip_to_sign()) return unbalanced();
      const bool has_left = cursor_.begins_line() && cursor_.column() <= parent_ && !cursor_.is_on("[]{},\"'/");
      if (has_left && !left_open_) left_open_ = open_.back().at;
      if (Slip slip = read_sign()) return left_open_ ? not_closed(text_, *left_open_) : slip;
    } while (!open_.empty());
    return first_ && left_open_ ? not_closed(text_, *left_open_) : first_;
  }

 private:
  struct Value {
    std::size_t begin, end;
    bool is_plain;
  };
  struct Bracket {
    std::size_t at;
    int indentation;              // of its line
    bool has_colon = false;       // in the item that is being read
    std::optional<Value> last{};  // since the last ',' or ':'
  };

  // What goes wrong here ends the reading. Lesser slips wait, since a bracket that is not closed would explain them.
  Slip read_sign() {
    const std::size_t begin = cursor_.at();
    if (cursor_.is_on("]}")) return close();
    if (cursor_.is_on("[{")) {
      if (!open_.empty()) add_value({begin, begin + 1, false});
      open_.push_back({begin, cursor_.indentation()});
      cursor_.advance();
    } else if (cursor_.is_on(",:")) {
      if (cursor_.is_on(",")) end_item();
      open_.back().has_colon = cursor_.is_on(":");
      open_.back().last.reset();
      cursor_.advance();
    } else if (cursor_.is_on("&!")) {
      cursor_.skip_word();
    } else if (cursor_.is_on("\"'")) {
      if (Slip slip = read_quoted(cursor_)) return slip;
      add_value({begin, cursor_.at(), false});
    } else {
      if (begins_foreign_comment(text_.substr(begin)) && !awaits_value()) return foreign_comment(text_, begin);
      cursor_.skip_plain(",[]{}");
      add_value({begin, cursor_.at(), true});
    }
    return std::nullopt;
  }

  [[nodiscard]] bool awaits_value() const { return open_.back().has_colon && !open_.back().last; }
  [[nodiscard]] bool awaits_colon() const { return text_[open_.back().at] == '{' && !open_.back().has_colon; }

  void add_value(Value value) {
    std::optional<Value>& last = open_.back().last;
    const bool continues = last && last->is_plain && value.is_plain && !cursor_.is_before(":");
    if (last && !continues && !first_)
      first_ = awaits_colon() ? no_key(text_, last->begin) : slip_at(text_, last->end, "a ',' is missing here");
    last = value;
  }

  void end_item() {
    const std::optional<Value>& last = open_.back().last;
    if (last && awaits_colon() && !first_) first_ = no_key(text_, last->begin);
  }

  Slip close() {
    const Bracket bracket = open_.back();
    if (cursor_.is_on("}") != (text_[bracket.at] == '{')) return unbalanced();
    if (cursor_.indentation() < bracket.indentation && !closed_by_outer_) closed_by_outer_ = bracket.at;
    end_item();
    open_.pop_back();
    cursor_.advance();
    if (!open_.empty()) open_.back().last = Value{bracket.at, cursor_.at(), false};
    return std::nullopt;
  }

  [[nodiscard]] Refusal unbalanced() const {
    return not_closed(text_, left_open_.value_or(closed_by_outer_.value_or(open_.back().at)));
  }

  Cursor& cursor_;
  std::string_view text_;
  int parent_;
  std::vector<Bracket> open_;
  Slip first_;
  std::optional<std::size_t> left_open_;        // the bracket that was open when the next key or '-' came
  std::optional<std::size_t> closed_by_outer_;  // the first whose closing bracket is indented less than itself
};

// Reads keys and lists that are laid out by indentation.
class BlockReader {
 public:
  explicit BlockReader(std::string_view text) : cursor_{text}, text_{text} {}

  Slip read() {
    while (cursor_.skip_to_sign())
      if (Slip slip = read_sign()) return slip;
    return std::nullopt;
  }

 private:
  Slip read_sign() {
    if (cursor_.column() == 0 && (cursor_.is_on_word("---") || cursor_.is_on_word("..."))) {
      cursor_.skip_word();
      await_value_of(-1);
    } else if (cursor_.is_on("%")) {
      cursor_.skip_line();
    } else if (cursor_.is_on_word("-") || cursor_.is_on_word("?") || cursor_.is_on_word(":")) {
      await_value_of(cursor_.column());
      cursor_.advance();
    } else if (cursor_.is_on("&!")) {
      cursor_.skip_word();
    } else if (cursor_.is_on("|>")) {
      cursor_.skip_lines_beyond(parent_);
      awaits_value_ = false;
    } else {
      return read_key_or_value();
    }
    return std::nullopt;
  }

  Slip read_key_or_value() {
    const std::size_t begin = cursor_.at();
    const int column = cursor_.column();
    const bool may_be_key = !follows_key_ || cursor_.begins_line(), is_awaited = awaits_value_ && column > parent_;
    const bool is_stray = cursor_.is_on("]},") || (!awaits_value_ && !cursor_.begins_line());
    const bool is_flow = cursor_.is_on("[{"), is_plain = !is_flow && !cursor_.is_on("\"'");
    if (!is_awaited && begins_foreign_comment(text_.substr(begin))) return foreign_comment(text_, begin);
    if (is_stray) {  // the parser stops right here
      cursor_.skip_line();
      return std::nullopt;
    }
    if (is_plain)
      cursor_.skip_plain("");
    else if (Slip slip = is_flow ? FlowReader{cursor_, parent_}.read() : read_quoted(cursor_))
      return slip;
    if (cursor_.is_before(":")) return read_colon(begin, column, may_be_key);
    awaits_value_ = false;
    if (!is_flow && may_be_key && (!is_awaited || holds_more(is_plain))) return no_key(text_, begin);
    if (may_be_no_value(text_.substr(begin, cursor_.at() - begin)) && holds_more(is_plain))
      return before_block(text_, begin);
    if (is_plain) cursor_.skip_lines_beyond(parent_);
    return std::nullopt;
  }

  Slip read_colon(std::size_t key, int column, bool may_be_key) {
    const bool is_item = text_[key] == '-' && text_[key + 1] != '-';
    if (may_be_key && (is_item || begins_foreign_comment(text_.substr(key)))) return no_key(text_, key);
    cursor_.skip_to_sign();
    cursor_.advance();
    await_value_of(column);
    follows_key_ = true;
    return std::nullopt;
  }

  // What was read cannot be the whole value of its parent, since more of that follows, and is no running text.
  [[nodiscard]] bool holds_more(bool is_plain) const {
    Cursor next = cursor_;
    while (next.skip_to_sign()) {
      if (next.column() <= parent_) return follows_key_ && next.column() == parent_ && next.is_on_word("-");
      if (!is_plain || next.is_on_word("-")) return true;
      next.skip_plain("");
      if (next.is_before(":")) return true;
    }
    return false;
  }

  void await_value_of(int column) {
    parent_ = column;
    awaits_value_ = true;
    follows_key_ = false;
  }

  Cursor cursor_;
  std::string_view text_;
  int parent_ = -1;  // the column of the last key or '-'
  bool awaits_value_ = true;
  bool follows_key_ = false;  // that parent is a key
};

}  // namespace

std::optional<Refusal> first_slip(std::string_view text) {
  return BlockReader{text}.read();
}

std::optional<Refusal> comment_in_json(std::string_view text) {
  const std::size_t first = length_of_json(text);
  bool has_map = text.substr(0, first).find('{') != std::string_view::npos;
  for (std::string_view rest = text.substr(first); !rest.empty();) {
    if (!begins_foreign_comment(rest)) return std::nullopt;
    const std::string_view end = rest[1] == '*' ? "*/" : "\n";
    rest.remove_prefix(std::min(rest.find(end, 2), rest.size() - end.size()) + end.size());
    const std::string_view json = rest.substr(0, length_of_json(rest));
    has_map = has_map || json.find('{') != std::string_view::npos;
    rest.remove_prefix(json.size());
  }
  return has_map && first < text.size() ? Slip{foreign_comment(text, first)} : std::nullopt;
}

}  // namespace sim::yaml
