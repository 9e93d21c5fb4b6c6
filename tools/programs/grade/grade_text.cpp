#include "tools/programs/grade/grade_text.hpp"

#include <algorithm>

#include "sim/base/text/excerpt.hpp"
#include "sim/judge/verdict/names.hpp"
#include "tools/base/inert_text.hpp"

namespace tools {
namespace {

constexpr std::size_t kColumn = 8;       // "10000.25"
constexpr std::size_t kWidestName = 40;  // a longer one moves only its own row

std::string seeds_text(const SeedRange& seeds) {
  if (seeds.size() == 1) return "seed " + std::to_string(seeds.first);
  return "seeds " + std::to_string(seeds.first) + ".." + std::to_string(seeds.last);
}

std::string cell(const std::string& text) {
  return " " + right_aligned(text, kColumn);
}

}  // namespace

GradeTable::GradeTable(const Rubric& rubric, const std::vector<Submission>& submissions, Style style)
    : rubric_{rubric}, style_{style} {
  for (const Submission& one : submissions) width_ = std::max(width_, std::min(columns_of(one.name), kWidestName));
}

std::string GradeTable::head() const {
  std::string out = style_.bold(rubric_.file) + ": " + counted(rubric_.points()) + "\n";
  std::string columns = padded("", width_ + 3);
  for (std::size_t i = 0; i < rubric_.items.size(); ++i) {
    const RubricItem& item = rubric_.items[i];
    const std::string number = std::to_string(i + 1);
    out += right_aligned(number, 3) + "  " + item.scenario.name + ": " + counted(item.points) + ", " +
           seeds_text(item.seeds) + "\n";
    columns += cell(number);
  }
  return inert_text(out, style_.colour ? Keep::lines_and_styles : Keep::lines) + "\n" +
         style_.faint(columns + cell("total")) + "\n";
}

std::string GradeTable::row(const Grade& grade) const {
  std::string out = "  " + padded(inert_text(grade.submission.name, Keep::nothing), width_ + 1);
  for (const Score& score : grade.scores) out += cell(show(score.points));
  const std::string total = cell(show(grade.points));
  return out + (grade.points == rubric_.points() ? style_.green(total) : style_.bold(total) + "  " + grade.status()) +
         "\n";
}

std::string GradeTable::files(const std::vector<Grade>& grades) const {
  std::string out;
  for (const Grade& grade : grades) {
    const std::string &name = grade.submission.name, &file = grade.submission.program.file;
    if (file.empty() || file == name) continue;
    out += "  " + padded(inert_text(name, Keep::nothing), width_) + "  " + inert_text(file, Keep::nothing) + "\n";
  }
  return out.empty() ? "" : "\n" + style_.faint("The files that ran:") + "\n" + out;
}

std::string lost_points_text(const Rubric& rubric, const Grade& grade, const Style& style) {
  if (grade.points == rubric.points()) return "";
  std::string out = "\n" + style.bold(inert_text(grade.submission.name, Keep::nothing)) + "\n";
  if (!grade.submission.problem.empty()) {
    out += "  " + style.mark(false) + " ";
    for (const char c : inert_text(grade.submission.problem)) out += c == '\n' ? "\n      " : std::string(1, c);
    return out + "\n";
  }
  for (std::size_t i = 0; i < rubric.items.size(); ++i) {
    const SeedResults& results = grade.scores[i].results;
    if (!results.first_failed) continue;
    out += "  " + style.mark(false) + " " + rubric.items[i].scenario.name + ": " + std::to_string(results.passed) +
           " of " + sim::counted(results.runs, "run") + " passed; " + results.first_failed->violated + " with seed " +
           std::to_string(results.first_failed->seed) + "\n" + text_of(*results.first_failed, "      ");
  }
  return out;
}

}  // namespace tools
