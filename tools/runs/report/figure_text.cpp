#include "tools/runs/report/figure_text.hpp"

#include <algorithm>
#include <functional>
#include <vector>

#include "sim/base/text/excerpt.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/style.hpp"
#include "tools/runs/figures/leading_figures.hpp"

namespace tools {
namespace {

using Cells = std::vector<std::string>;  // a label, then the values

constexpr std::size_t kTableWidth = 110, kTableIndent = 4, kCellGap = 2, kWidestCell = 40;

// Columns that do not fit go on in another block below.
std::string table_text(std::vector<Cells> rows) {
  std::vector<std::size_t> widths(rows.front().size());
  for (Cells& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) {
      row[i] = cut(inert_text(row[i], Keep::nothing), kWidestCell);
      widths[i] = std::max(widths[i], columns_of(row[i]));
    }
  }
  std::string out;
  for (std::size_t first = 1, end = 1; first < widths.size(); first = end) {
    for (std::size_t used = kTableIndent + widths[0]; end < widths.size(); ++end) {
      used += kCellGap + widths[end];
      if (used > kTableWidth && end > first) break;
    }
    if (first > 1) out += '\n';
    for (const Cells& row : rows) {
      out += std::string(kTableIndent, ' ') + row[0] + std::string(widths[0] - columns_of(row[0]), ' ');
      for (std::size_t i = first; i < end; ++i) out += right_aligned(row[i], kCellGap + widths[i]);
      out += '\n';
    }
  }
  return out;
}

bool differs(const Cells& row) {
  return std::adjacent_find(row.begin() + 1, row.end(), std::not_equal_to{}) != row.end();
}

// A row for each key whose value differs.
std::vector<Cells> variant_heads(std::span<const VariantFigures> variants) {
  std::vector<Cells> rows;
  for (const std::string& first : variants.front().scenario->overrides) {
    const std::string path = first.substr(0, first.find('='));
    Cells row{path};
    for (const VariantFigures& variant : variants) {
      row.emplace_back();
      for (const std::string& assignment : variant.scenario->overrides)
        if (assignment.starts_with(path + "=")) row.back() = assignment.substr(path.size() + 1);
    }
    if (differs(row)) rows.push_back(std::move(row));
  }
  return rows;
}

}  // namespace

std::string subject_text(std::string_view subject, const FigureValues& values) {
  std::vector<std::string_view> names;
  for (const auto& [name, value] : values)
    if (figure_kind(name).subject == subject) names.push_back(name);
  std::ranges::sort(names, is_shown_before);
  std::string text;
  for (const std::string_view name : names) {
    const FigureKind kind = figure_kind(name);
    if (!text.empty()) text += ", ";
    if (!kind.part.empty()) text += inert_text(kind.part, Keep::nothing) + " ";
    text += rounded_text(values.find(name)->second);
    if (kind.unit == "ms") text += " ms";
    if (kind.unit == "1/s") text += " per second";
  }
  return text;
}

std::string spread_table(const FigureSamples& samples) {
  std::vector<Cells> rows{{"", "mean", "least", "median", "most"}};
  for (const std::string& name : names_in(std::array{&samples})) {
    const Spread spread = samples.spread(name).value();
    rows.push_back({name, rounded_text(spread.mean), rounded_text(spread.min), rounded_text(spread.p50),
                    rounded_text(spread.max)});
  }
  return table_text(std::move(rows));
}

std::string variants_table(std::span<const VariantFigures> variants, bool in_full) {
  std::vector<Cells> rows = variant_heads(variants);
  if (rows.empty()) return "";
  std::vector<const FigureSamples*> all;
  for (const VariantFigures& variant : variants) all.push_back(&variant.samples);
  const std::vector<std::string> leading = leading_figures(all);
  std::size_t differing = 0, folded = 0;
  for (const std::string& name : names_in(all)) {
    Cells row{name};
    for (const FigureSamples* samples : all) {
      const std::optional<Spread> spread = samples->spread(name);
      row.push_back(spread ? rounded_text(spread->mean) : "-");
    }
    if (differs(row))
      ++differing;
    else if (std::ranges::count(leading, name) == 0)
      continue;
    if (in_full || !is_folded(name, leading))
      rows.push_back(std::move(row));
    else
      ++folded;
  }
  if (differing == 0) return "";
  const std::string indent(kTableIndent, ' ');
  std::string text = table_text(std::move(rows));
  if (folded > 0) text += indent + note_on_folded(folded) + "\n";
  if (const std::string note = note_on_probes(all); !note.empty()) text += indent + note + "\n";
  return text;
}

}  // namespace tools
