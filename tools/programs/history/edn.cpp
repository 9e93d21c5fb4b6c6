#include "tools/programs/history/edn.hpp"

#include <algorithm>
#include <vector>

#include "sim/judge/operations/wire.hpp"

namespace tools {
namespace {

constexpr std::string_view kEdnSpace = " \t\r\n\f,", kEdnDelimiters = " \t\r\n\f,()[]{}\";";

class EdnReader {
 public:
  EdnReader(std::string_view text, std::string& json) : text_{text}, json_{json} {}

  [[nodiscard]] std::size_t offset() const { return at_; }

  void skip_space() {
    for (;;) {
      advance_to(text_.find_first_not_of(kEdnSpace, at_));
      if (take(";"))
        advance_to(text_.find('\n', at_));
      else if (take("#_") || take("^"))
        discard();
      else
        return;
    }
  }

  void value() {
    if (++depth_ > kMaxNesting) fail("this entry has more than " + std::to_string(kMaxNesting) + " levels");
    skip_space();
    value_here();
    --depth_;
  }

 private:
  [[noreturn]] void fail(const std::string& what) const { throw BadEdn(what, at_); }
  void advance_to(std::size_t place) { at_ = std::min(place, text_.size()); }
  bool take(std::string_view sign) {
    if (!text_.substr(at_).starts_with(sign)) return false;
    at_ += sign.size();
    return true;
  }
  void require_more() const {
    if (at_ == text_.size()) throw BadEdn("this entry has no end; was the file cut off?", 0);
  }
  bool ends_with(std::string_view bracket) {
    skip_space();
    return take(bracket);
  }
  void discard() {
    const std::size_t size = json_.size();
    value();
    json_.resize(size);
  }

  void value_here() {
    require_more();
    if (take("{")) return map();
    if (take("[")) return sequence("]");
    if (take("(")) return sequence(")");
    if (take("#{")) return set();
    if (take("\"")) return string();
    if (take("#\"")) return quote(string_source());
    if (take("\\")) return quote(token(1));
    if (take(":") || take("##") || take("#'")) return quote(token());
    if (!take("#")) return atom(token());
    token();  // a tag
    value();
  }

  // `least`: so many bytes belong to it, even if they are delimiters.
  std::string_view token(std::size_t least = 0) {
    require_more();
    const std::size_t begin = at_;
    advance_to(text_.find_first_of(kEdnDelimiters, at_ + least));
    if (at_ == begin) fail("a value is expected, not " + excerpt_of(text_.substr(at_, 1)));
    return text_.substr(begin, at_ - begin);
  }

  void atom(std::string_view word) {
    if (word == "nil" || word == "true" || word == "false") {
      json_ += word == "nil" ? "null" : word;
      return;
    }
    std::string_view number = word;
    if (number.starts_with('+')) number.remove_prefix(1);
    if (number.ends_with('N') || number.ends_with('M')) number.remove_suffix(1);
    if (number.find_first_not_of("0123456789+-.eE") != std::string_view::npos || !Json::accept(number))
      return quote(word);
    json_ += number;
  }

  void sequence(std::string_view closing) {
    json_ += '[';
    for (bool first = true; !ends_with(closing); first = false) {
      if (!first) json_ += ',';
      value();
    }
    json_ += ']';
  }

  // Sorted, so that equal sets give equal lists. Shorter texts come first, which keeps natural numbers in order.
  void set() {
    const std::size_t begin = json_.size();
    std::vector<std::pair<std::string, std::string>> elements;  // each with its maps sorted, and as it is
    while (!ends_with("}")) {
      value();
      const std::string text = json_.substr(begin);
      json_.resize(begin);
      const bool has_map = text.find('{') != std::string::npos && Json::accept(text);
      elements.emplace_back(has_map ? Json::parse(text).with_sorted_keys().dump_lossy() : text, text);
    }
    std::ranges::sort(elements, [](const auto& a, const auto& b) {
      return a.first.size() != b.first.size() ? a.first.size() < b.first.size() : a < b;
    });
    json_ += '[';
    for (const auto& one : elements) {
      if (&one != elements.data()) json_ += ',';
      json_ += one.second;
    }
    json_ += ']';
  }

  void map() {
    json_ += '{';
    for (bool first = true; !ends_with("}"); first = false) {
      if (!first) json_ += ',';
      key();
      json_ += ':';
      if (ends_with("}")) fail("the last key of this map has no value");
      value();
    }
    json_ += '}';
  }

  // One that is no text stays as it is written.
  void key() {
    const std::size_t begin = at_, size = json_.size();
    value();
    if (json_[size] == '"') return;
    json_.resize(size);
    quote(text_.substr(begin, at_ - begin));
  }

  std::string_view string_source() {
    const std::size_t begin = at_;
    while (!take("\"")) {
      require_more();
      advance_to(at_ + (text_[at_] == '\\' ? 2 : 1));
    }
    return text_.substr(begin, at_ - 1 - begin);
  }

  // Its escapes are those of JSON, but it may span lines.
  void string() {
    json_ += '"';
    for (const char c : string_source()) append(c);
    json_ += '"';
  }

  void quote(std::string_view text) {
    json_ += '"';
    for (const char c : text) {
      if (c == '"' || c == '\\') json_ += '\\';
      append(c);
    }
    json_ += '"';
  }

  void append(char c) {
    if (static_cast<unsigned char>(c) >= ' ') {
      json_ += c;
      return;
    }
    const std::string escaped = json_text(std::string(1, c));
    json_.append(escaped, 1, escaped.size() - 2);
  }

  std::string_view text_;
  std::string& json_;
  std::size_t at_ = 0, depth_ = 0;
};

}  // namespace

std::size_t skip_edn_space(std::string_view text) {
  std::string none;
  EdnReader reader{text, none};
  reader.skip_space();
  return reader.offset();
}

std::size_t edn_to_json(std::string_view text, std::string& json) {
  EdnReader reader{text, json};
  reader.value();
  return reader.offset();
}

}  // namespace tools
