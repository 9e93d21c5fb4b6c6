#include "tools/programs/history/entry_file.hpp"

#include <algorithm>

#include "sim/judge/operations/wire.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/quick_json/elements.hpp"
#include "tools/programs/history/edn.hpp"

namespace tools {
namespace {

bool is_edn(std::string_view text) {
  const std::size_t first = text.find_first_not_of(" \t\r\n[{");
  return first != std::string_view::npos && std::string_view{":;(#"}.find(text[first]) != std::string_view::npos;
}

std::string_view keyword_in(JsonElement value) {
  return value.is_string() ? without_colon(value.get_string().value_unsafe()) : "";
}

void read_fields(simdjson::dom::object fields, FileEntry& entry) {
  std::optional<bool> is_final;
  for (const auto [name, value] : fields) {
    if (name == "type") {
      entry.type = keyword_in(value);
    } else if (name == "f") {
      entry.f = keyword_in(value);
    } else if (name == "value") {
      entry.value = tree_of(value);
    } else if (name == "process") {
      entry.process.emplace(tree_of(value));
    } else if (name == "time") {
      entry.time = tree_of(value);
    } else if (name == "key") {
      entry.key.emplace(tree_of(value));
    } else if (name == "error") {
      entry.error = tree_of(value);
    } else if (name == "final" || (name == "final?" && !is_final)) {
      is_final = tree_of(value) == true;
    }
  }
  entry.is_final = is_final.value_or(false);
}

class EntrySplitter {
 public:
  EntrySplitter(const std::string& path, std::string_view text, const EntryUse& use)
      : path_{path}, use_{use}, rest_{text} {}

  void all() {
    skip_space();
    const bool list = take('[');
    while (rest_.starts_with('{')) {
      add_object();
      skip_space();
      take(',');
    }
    if (list && !take(']') && rest_.empty()) fail("the list has no end; was the file cut off?");
    if (!rest_.empty())
      fail(R"(an entry such as {"process": 0, "type": "invoke", "f": "read", "value": null} is expected, not )" +
           excerpt_of(rest_.substr(0, std::min<std::size_t>(rest_.find('\n'), 40))));
  }

  void all_in_edn() try {
    skip(skip_edn_space(rest_));
    const char closing = rest_.starts_with('(') ? ')' : ']';
    const bool list = take('[') || take('(');
    for (skip(skip_edn_space(rest_)); !rest_.empty() && !rest_.starts_with(closing); skip(skip_edn_space(rest_)))
      add_edn_map();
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

  // False: it is not JSON.
  bool add(std::string_view object) {
    std::optional<JsonElement> fields = parser_.parse(object);
    if (!fields) fields = parser_.parse(mark_long_integers(object));
    if (!fields) return false;
    FileEntry entry;
    read_fields(fields->get_object().value_unsafe(), entry);
    entry.line = line_;
    entry.number = count_++;
    const bool is_nemesis = entry.process && (*entry.process == "nemesis" || *entry.process == ":nemesis");
    if (!is_nemesis) use_(entry);
    return true;
  }

  void add_object() {
    const std::optional<std::size_t> size = size_of_value(rest_);
    if (!size)
      fail("this entry has more than " + std::to_string(kMaxNesting) + " levels, or lacks its closing bracket");
    const std::string_view object = rest_.substr(0, *size);
    if (!add(object))
      fail("this entry is not JSON, or was cut off: " + excerpt_of(object) + ". " + mistake_in_json(object));
    skip(*size);
  }

  void add_edn_map() {
    std::string text;
    const std::string_view source = rest_.substr(0, edn_to_json(rest_, text));
    if (!text.starts_with('{'))
      fail("an entry such as {:process 0, :type :invoke, :f :read, :value nil} is expected, not " + excerpt_of(source));
    if (!add(text)) fail("this entry has an unknown escape: " + excerpt_of(source));
    skip(source.size());
  }

  const std::string& path_;
  const EntryUse& use_;
  std::string_view rest_;
  std::size_t line_ = 1, count_ = 0;
  ElementParser parser_;
};

}  // namespace

void for_each_entry(const std::string& path, std::string_view text, const EntryUse& use) {
  EntrySplitter splitter{path, text, use};
  return is_edn(text) ? splitter.all_in_edn() : splitter.all();
}

}  // namespace tools
