#include "tools/runs/statistics/compare/compare_files.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <iostream>
#include <set>

#include "sim/base/text/excerpt.hpp"
#include "sim/base/text/json.hpp"
#include "sim/judge/verdict/names.hpp"
#include "tools/base/flag_values.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/style.hpp"
#include "tools/base/terminal.hpp"
#include "tools/runs/figures/leading_figures.hpp"
#include "tools/runs/statistics/compare/difference.hpp"

namespace tools {
namespace {

struct Comparison {
  const Samples &a, &b;
  std::vector<std::pair<std::string, MeanDifference>> rows{};
  std::size_t deciding = 0;  // the first rows decide the exit code
};

Comparison comparison_of(const Samples& a, const Samples& b) {
  Comparison result{a, b, {{"failed_percent", difference_of_shares(a.failed, b.failed)}}};
  const auto add = [&](const std::string& name) {
    if (a.figures.contains(name) && b.figures.contains(name))
      result.rows.emplace_back(name, difference_of_means(a.figures.at(name), b.figures.at(name)));
  };
  for (const std::string_view name : kMetrics) add(std::string{name});
  result.deciding = result.rows.size();
  std::vector<std::string> others;
  for (const auto& [name, sample] : a.figures)
    if (std::ranges::count(kMetrics, name) == 0) others.push_back(name);
  std::ranges::sort(others, is_shown_before);
  for (const std::string& name : others) add(name);
  return result;
}

// The only scenario there; or else that with the same name and the same variant, to which --set may have added. The
// same file is preferred. Null: none.
const Samples* counterpart(const Samples& one, const std::vector<Samples>& among) {
  const auto similarity = [&](const Samples& other) -> std::size_t {
    const bool same_variant = other.variant.empty() || (one.variant + " ").starts_with(other.variant + " ");
    if (other.name != one.name || !same_variant) return 0;
    return other.variant.size() * 2 + (other.file == one.file ? 2 : 1);
  };
  const Samples& best = *std::ranges::max_element(among, {}, similarity);
  return among.size() == 1 || similarity(best) > 0 ? &best : nullptr;
}

std::string rounded(double value, bool sign = false) {
  char text[48];
  std::snprintf(text, sizeof text, sign ? "%+.*f" : "%.*f", std::abs(value) < 100 ? 2 : 0,
                std::abs(value) < 1e-6 ? 0 : value);
  return text;
}

// Only of the figures that the `other` has too.
FigureSamples figures_of(const Samples& one, const Samples& other) {
  FigureSamples samples;
  for (const auto& [seed, failed] : one.failed) {
    FigureValues values;
    for (const auto& [name, sample] : one.figures)
      if (other.figures.contains(name) && sample.contains(seed)) values.emplace(name, sample.at(seed));
    samples.add_run(values);
  }
  return samples;
}

// With the share of failed runs. None if all means are equal.
std::vector<std::string> leading_figures_of(const Comparison& comparison) {
  if (std::ranges::all_of(comparison.rows, [](const auto& row) { return row.second.a == row.second.b; })) return {};
  const FigureSamples a = figures_of(comparison.a, comparison.b), b = figures_of(comparison.b, comparison.a);
  std::vector<std::string> names = leading_figures(std::array{&a, &b});
  names.push_back(comparison.rows.front().first);
  return names;
}

std::string comparison_text(const Comparison& comparison, bool details) {
  const auto line = [](const std::string& name, const std::string& a, const std::string& b, const std::string& change,
                       const std::string& rest) {
    return "  " + padded(inert_text(name, Keep::nothing), 30) + right_aligned(a, 9) + right_aligned(b, 10) +
           right_aligned(change, 10) + "  " + rest + "\n";
  };
  const auto title = [](const Samples& one) {
    return one.label() + ", " + sim::counted(one.failed.size(), "run") + "\n";
  };
  std::string out =
      "A  " + title(comparison.a) + "B  " + title(comparison.b) + line("mean of", "A", "B", "B - A", "95 % interval");
  const std::vector<std::string> leading = leading_figures_of(comparison);
  std::size_t folded = 0;
  for (std::size_t i = 0; i < comparison.rows.size(); ++i) {
    const auto& [name, one] = comparison.rows[i];
    const bool decides = i < comparison.deciding;
    if (!decides && one.a == one.b && std::ranges::count(leading, name) == 0) continue;
    const bool explains_exit_code = decides && one.significant();
    if (!details && !explains_exit_code && is_folded(name, leading)) {
      ++folded;
      continue;
    }
    std::string rest = one.interval ? rounded(one.interval->low, true) + " to " + rounded(one.interval->high, true)
                                    : "needs more seeds";
    if (one.significant()) rest = padded(rest, 20) + Style::of_stdout().bold(one.b > one.a ? "higher" : "lower");
    out += line(name, rounded(one.a), rounded(one.b), rounded(one.b - one.a, true), rest);
  }
  return folded == 0 ? out : out + "  " + note_on_folded(folded) + "\n";
}

Json comparison_json(const Comparison& comparison) {
  Json json{{"a", comparison.a.label()}, {"b", comparison.b.label()}};
  for (const auto& [name, one] : comparison.rows)
    json["metrics"][name] = {{"a", one.a},
                             {"b", one.b},
                             {"interval", one.interval ? Json{one.interval->low, one.interval->high} : Json{}},
                             {"significant", one.significant()}};
  return json;
}

}  // namespace

ExitCode compare_files(const CompareOptions& options) {
  std::vector<Samples> a = read_samples(options.a);
  const std::vector<Samples> b = options.b.empty() ? std::vector(a.begin() + 1, a.end()) : read_samples(options.b);
  if (options.b.empty()) a.resize(1);
  Json all = Json::array();
  bool differ = false;
  const auto missing = [&](const Samples& one, const std::string& file) {
    print_text(std::cerr, "bellwether: " + one.label() + " is not in " + file + "\n");
    differ = true;
  };
  std::set<const Samples*> used;
  for (const Samples& one : b) {
    const Samples* const other = counterpart(one, a);
    if (other == nullptr) {
      missing(one, options.a);
      continue;
    }
    used.insert(other);
    const Comparison comparison = comparison_of(*other, one);
    if (!options.json) print_text(std::cout, (all.empty() ? "" : "\n") + comparison_text(comparison, options.details));
    all.push_back(comparison_json(comparison));
    for (const auto& row : std::span{comparison.rows}.first(comparison.deciding))
      differ = differ || row.second.significant();
  }
  if (all.empty()) wrong_usage("nothing to compare; name two files with the same scenarios, or one with several");
  for (const Samples& one : a)
    if (!used.contains(&one)) missing(one, options.b);
  if (options.json) std::cout << json_text({{"version", 1}, {"comparisons", all}}, 2) << '\n';
  return differ ? ExitCode::failed : ExitCode::held;
}

}  // namespace tools
