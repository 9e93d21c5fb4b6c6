#include "sim/programs/output/pattern.hpp"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <pcre2.h>

#include <algorithm>
#include <array>

#include "core/base/bad_input.hpp"
#include "sim/scenario/placeholders.hpp"
#include "sim/scenario/suggest.hpp"

namespace sim {
namespace {

PCRE2_SPTR units(std::string_view text) {
  return reinterpret_cast<PCRE2_SPTR>(text.data());
}

std::string error_text(int code) {
  std::array<PCRE2_UCHAR, 200> text{};
  pcre2_get_error_message(code, text.data(), text.size());
  return reinterpret_cast<const char*>(text.data());
}

Words group_names(const pcre2_code* code) {
  std::uint32_t count = 0, size = 0;
  const char* table = nullptr;
  pcre2_pattern_info(code, PCRE2_INFO_NAMECOUNT, &count);
  pcre2_pattern_info(code, PCRE2_INFO_NAMEENTRYSIZE, &size);
  pcre2_pattern_info(code, PCRE2_INFO_NAMETABLE, static_cast<void*>(&table));
  Words names;
  for (std::size_t i = 0; i < count; ++i) names.emplace_back(table + i * size + 2);  // behind its number
  return names;
}

}  // namespace

struct Pattern::Compiled {
  std::unique_ptr<pcre2_code, void (*)(pcre2_code*)> code{nullptr, pcre2_code_free};
  std::unique_ptr<pcre2_match_data, void (*)(pcre2_match_data*)> match{nullptr, pcre2_match_data_free};
};

Pattern::Pattern(std::string key, std::string text, const core::Config& nodes, const Words& groups)
    : key_{std::move(key)}, text_{std::move(text)} {
  if (nodes.size() == 0 || expand_placeholders(text_, nodes, 0) == text_)
    compile(text_);
  else
    for (std::size_t node = 0; node < nodes.size(); ++node)
      compile(expand_placeholders(text_, nodes, static_cast<core::Member>(node)));
  for (const std::string& name : group_names(by_node_.front().code.get()))
    if (!groups.empty() && std::ranges::count(groups, name) == 0)
      throw tools::BadInput(description() + " has the unknown group " + sim::quoted(name) + hint(name, groups));
}

void Pattern::compile(const std::string& text) {
  int error = 0;
  PCRE2_SIZE at = 0;
  Compiled& compiled = by_node_.emplace_back();
  compiled.code.reset(pcre2_compile(units(text), text.size(), PCRE2_UTF | PCRE2_DUPNAMES, &error, &at, nullptr));
  if (!compiled.code)
    throw tools::BadInput(description() + " is no regular expression: " + error_text(error) + " at character " +
                          std::to_string(at) + "; a backslash makes a sign ordinary");
  compiled.match.reset(pcre2_match_data_create_from_pattern(compiled.code.get(), nullptr));
}

Pattern::Pattern(Pattern&&) noexcept = default;
Pattern::~Pattern() = default;

bool Pattern::matches(std::string_view line, core::Member node) {
  if (!given()) return false;
  last_ = by_node_.size() > 1 ? node : 0;
  const int result =
      pcre2_match(by_node_[last_].code.get(), units(line), line.size(), 0, 0, by_node_[last_].match.get(), nullptr);
  if (result == PCRE2_ERROR_NOMATCH) return false;
  if (result < 0)
    throw tools::BadInput(description() + " fails on the line " + sim::quoted(line) + ": " + error_text(result) +
                          "; simplify the pattern");
  ++matched_lines_;
  return true;
}

std::optional<std::string> Pattern::group(const char* name) const {
  PCRE2_UCHAR* bytes = nullptr;
  PCRE2_SIZE size = 0;
  if (pcre2_substring_get_byname(by_node_[last_].match.get(), units(name), &bytes, &size) != 0) return std::nullopt;
  std::string text{reinterpret_cast<const char*>(bytes), size};
  pcre2_substring_free(bytes);
  return text;
}

bool Pattern::has_group(const char* name) const {
  return pcre2_substring_number_from_name(by_node_[last_].code.get(), units(name)) != PCRE2_ERROR_NOSUBSTRING;
}

}  // namespace sim
