#include "tools/runs/report/diff_report.hpp"

#include <algorithm>

#include "sim/base/text/excerpt.hpp"
#include "sim/base/text/words.hpp"
#include "tools/runs/report/difference_text.hpp"
#include "tools/runs/trace/record_text.hpp"

namespace tools {
namespace {

// Widths of columns. A line is a number, the name of a field or a time, then the text: one for both traces, or one
// each.
constexpr std::size_t kNumber = 10, kLeft = 18, kTime = 15, kGap = 2;
constexpr std::size_t kMaxHeaderFields = 6, kMaxHeaderValue = 30;

std::string right(const std::string& text, std::size_t columns) {
  return std::string(columns - std::min(columns, text.size()), ' ') + text;
}

std::string time_of(const Json& record) {
  return field_text("at", record["at"]);
}

class Page {
 public:
  Page(const Style& style, std::size_t columns)
      : style_(style), columns_(columns), cell_((columns - kLeft - kGap) / 2) {}

  void before(const TraceDiff& diff);
  void divergence(const TraceDiff& diff);
  void after(const TraceDiff& diff);
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  void pair(const std::string& left, const std::string& a, const std::string& b, bool differs);
  void field(const std::string& name, const Divergence& a, const Divergence& b, bool differs);

  const Style& style_;
  std::size_t columns_, cell_;
  std::string text_;
};

void Page::before(const TraceDiff& diff) {
  std::size_t line = diff.line - diff.before.size();
  for (const Json& record : diff.before) {
    const std::string text =
        right(std::to_string(line++), kNumber) + right(time_of(record), kTime + kGap) + "  " + record_text(record);
    text_ += style_.faint(cut(text, columns_)) + "\n";
  }
}

// One line with a column for each trace.
void Page::pair(const std::string& left, const std::string& a, const std::string& b, bool differs) {
  std::string line = padded(left, kLeft) + padded(a, cell_ + kGap) + b;
  line.erase(line.find_last_not_of(' ') + 1);
  text_ += (differs ? style_.red(line) : line) + "\n";
}

void Page::field(const std::string& name, const Divergence& a, const Divergence& b, bool differs) {
  const auto value = [&](const Divergence& side) {
    return side.record && side.record->contains(name) ? field_text(name, (*side.record)[name]) : "";
  };
  const auto [one, other] = excerpts(value(a), value(b), cell_);
  pair((differs ? "  ≠ " : "    ") + name, one, other, differs);
}

void Page::divergence(const TraceDiff& diff) {
  const auto title = [](const std::string& name, const Divergence& side) {
    if (side.record) return name;
    return name + (side.torn ? " ends in the middle of this line" : " has ended before");
  };
  pair(right(std::to_string(diff.line), kNumber), title("A", diff.a), title("B", diff.b), false);
  const Json none = Json::object();
  const Json &a = diff.a.record ? *diff.a.record : none, &b = diff.b.record ? *diff.b.record : none;
  const std::vector<std::string> differing = differing_fields(a, b);
  const bool both = diff.a.record && diff.b.record;
  const auto differs = [&](const std::string& name) {
    return both && std::find(differing.begin(), differing.end(), name) != differing.end();
  };
  for (const auto& [name, value] : a.items()) field(name, diff.a, diff.b, differs(name));
  for (const auto& [name, value] : b.items())
    if (!a.contains(name)) field(name, diff.a, diff.b, differs(name));
}

void Page::after(const TraceDiff& diff) {
  const auto text = [&](const std::vector<Json>& records, std::size_t i) {
    return i < records.size() ? cut(time_of(records[i]) + " " + record_text(records[i]), cell_) : "";
  };
  const std::size_t lines = std::max(diff.a.after.size(), diff.b.after.size());
  for (std::size_t i = 0; i < lines; ++i)
    pair(right(std::to_string(diff.line + 1 + i), kNumber), text(diff.a.after, i), text(diff.b.after, i), false);
}

// "  seed: 1 in A, 2 in B"
std::string header_field_text(const HeaderField& field) {
  const auto [a, b] = excerpts(json_text(field.a), json_text(field.b), kMaxHeaderValue);
  return "  " + field.path + ": " + a + " in A, " + b + " in B\n";
}

std::string headers_text(const TraceDiff& diff) {
  if (diff.header.empty()) return "";
  std::string out = "The headers differ:\n";
  const std::size_t shown = std::min(diff.header.size(), kMaxHeaderFields);
  for (std::size_t i = 0; i < shown; ++i) out += header_field_text(diff.header[i]);
  if (diff.header.size() > shown) out += "  and " + std::to_string(diff.header.size() - shown) + " more fields\n";
  return out;
}

std::string equal_text(const TraceDiff& diff, const Style& style) {
  const std::string records = sim::counted(diff.records, "record");
  if (diff.digest.empty())
    return style.mark(true) + " equal, but incomplete: " + records + ", then both end without a verdict\n";
  return style.mark(true) + " equal: " + records + ", digest " + diff.digest + "\n";
}

}  // namespace

std::string diff_text(const TraceDiff& diff, const std::string& a, const std::string& b, const Style& style,
                      std::size_t columns) {
  const std::string head = "A  " + a + "\nB  " + b + "\n" + headers_text(diff) + "\n";
  if (diff.equal()) return head + equal_text(diff, style);
  Page page(style, columns);
  page.before(diff);
  page.divergence(diff);
  page.after(diff);
  return head + page.text() + "\n" + style.mark(false) + " " + style.bold(difference_text(diff)) + "\n";
}

Json diff_json(const TraceDiff& diff) {
  const bool both = diff.a.record && diff.b.record;
  Json out{{"equal", diff.equal()}, {"records", diff.records}};
  out["digest"] = diff.digest.empty() ? Json() : Json(diff.digest);
  out["header"] = Json::array();
  for (const HeaderField& field : diff.header)
    out["header"].push_back(Json{{"field", field.path}, {"a", field.a}, {"b", field.b}});
  out["line"] = diff.equal() ? Json() : Json(diff.line);
  out["differs"] = both ? Json(differing_fields(*diff.a.record, *diff.b.record)) : Json::array();
  out["a"] = diff.a.record.value_or(Json());
  out["b"] = diff.b.record.value_or(Json());
  out["says"] = diff.equal() ? Json() : Json(difference_text(diff));
  return out;
}

std::size_t columns_of_stdout() {
  constexpr std::size_t kLeast = 80, kUsual = 100, kMost = 120;
  const std::size_t columns = Style::of_stdout().columns;
  return columns == 0 ? kUsual : std::clamp(columns, kLeast, kMost);
}

}  // namespace tools
