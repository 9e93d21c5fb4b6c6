#include "tools/programs/history/entry_file.hpp"

#include <algorithm>

#include "sim/history/wire.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/programs/history/edn.hpp"

namespace tools {
namespace {

bool is_edn(std::string_view text) {
  const std::size_t first = text.find_first_not_of(" \t\r\n[{");
  return first != std::string_view::npos && std::string_view{":;(#"}.find(text[first]) != std::string_view::npos;
}

class EntrySplitter {
 public:
  EntrySplitter(const std::string& path, std::string_view text) : path_{path}, rest_{text} {}

  void all(const EntryUse& use) {
    skip_space();
    const bool list = take('[');
    while (rest_.starts_with('{')) {
      const std::size_t line = line_;
      use({object(), line, count_++});
      skip_space();
      take(',');
    }
    if (list && !take(']') && rest_.empty()) fail("the list has no end; was the file cut off?");
    if (!rest_.empty())
      fail(R"(an entry such as {"process": 0, "type": "invoke", "f": "read", "value": null} is expected, not )" +
           excerpt_of(rest_.substr(0, std::min<std::size_t>(rest_.find('\n'), 40))));
  }

  void all_in_edn(const EntryUse& use) try {
    skip(skip_edn_space(rest_));
    const char closing = rest_.starts_with('(') ? ')' : ']';
    const bool list = take('[') || take('(');
    for (skip(skip_edn_space(rest_)); !rest_.empty() && !rest_.starts_with(closing); skip(skip_edn_space(rest_))) {
      const std::size_t line = line_;
      use({edn_map(), line, count_++});
    }
    if (list && !take(closing)) fail("the list has no end; was the file cut off?");
    skip(skip_edn_space(rest_));
    if (!rest_.empty()) fail("the history has ended, but " + excerpt_of(rest_.substr(0, 40)) + " follows");
  } catch (const BadEdn& bad) {
    skip(bad.offset);
    fail(bad.what());
  }

 private:
  [[noreturn]] void fail(const std::string& what) const {
    throw BadInput(path_ + ":" + std::to_string(line_) + ": " + what);
  }
  void skip(std::size_t bytes) {
    const std::string_view gone = rest_.substr(0, bytes);
    line_ += static_cast<std::size_t>(std::ranges::count(gone, '\n'));
    rest_.remove_prefix(gone.size());
  }
  void skip_space() { skip(rest_.find_first_not_of(" \t\r\n")); }
  bool take(char sign) {
    if (!rest_.starts_with(sign)) return false;
    skip(1);
    skip_space();
    return true;
  }

  Json object() {
    const std::optional<std::size_t> size = size_of_value(rest_);
    if (!size)
      fail("this entry has more than " + std::to_string(kMaxNesting) + " levels, or lacks its closing bracket");
    try {
      Json json = Json::parse(mark_long_integers(rest_.substr(0, *size)));
      skip(*size);
      return json;
    } catch (const Json::Error&) {
      fail("this entry is not JSON in UTF-8, or was cut off: " + excerpt_of(rest_.substr(0, *size)));
    }
  }

  Json edn_map() {
    std::string text;
    const std::string_view source = rest_.substr(0, edn_to_json(rest_, text));
    if (!text.starts_with('{'))
      fail("an entry such as {:process 0, :type :invoke, :f :read, :value nil} is expected, not " + excerpt_of(source));
    try {
      Json json = Json::parse(mark_long_integers(text));
      skip(source.size());
      return json;
    } catch (const Json::Error&) {
      fail("this entry has a text that is not UTF-8, or an unknown escape: " + excerpt_of(source));
    }
  }

  const std::string& path_;
  std::string_view rest_;
  std::size_t line_ = 1, count_ = 0;
};

}  // namespace

void for_each_entry(const std::string& path, std::string_view text, const EntryUse& use) {
  EntrySplitter splitter{path, text};
  return is_edn(text) ? splitter.all_in_edn(use) : splitter.all(use);
}

}  // namespace tools
