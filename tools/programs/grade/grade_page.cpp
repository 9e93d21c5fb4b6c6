#include "tools/programs/grade/grade_page.hpp"

#include "sim/judge/verdict/names.hpp"
#include "tools/runs/page/static_page.hpp"
#include "tools/runs/report/markup_text.hpp"

namespace tools {
namespace {

std::string of(const std::string& part, const std::string& whole) {
  return part + " of " + whole;
}

// For a link: a name may contain `#`, `?` or `%`.
std::string in_address(const std::string& name) {
  constexpr std::string_view kPlain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.~/";
  constexpr std::string_view kDigits = "0123456789ABCDEF";
  std::string out;
  for (const char c : name) {
    const auto byte = static_cast<unsigned char>(c);
    if (kPlain.find(c) != std::string_view::npos)
      out += c;
    else
      (out += '%') += {kDigits[byte / 16], kDigits[byte % 16]};
  }
  return out;
}

std::string table(const Rubric& rubric, const std::vector<Grade>& grades) {
  std::string head = element("th scope=col", "program") +
                     element("th scope=col", "total<br>" + element("span class=quiet", "of " + show(rubric.points())));
  for (const RubricItem& item : rubric.items)
    head += element("th scope=col",
                    markup_text(item.scenario.name) + "<br>" + element("span class=quiet", "of " + show(item.points)));
  std::string rows;
  for (std::size_t i = 0; i < grades.size(); ++i) {
    const bool all = grades[i].points == rubric.points();
    const std::string name = markup_text(grades[i].submission.name);
    const std::string why = "<br>" + element("small class=quiet", grades[i].status());
    const std::string& file = grades[i].submission.program.file;
    const bool has_file = !file.empty() && file != grades[i].submission.name;
    const std::string title = (all ? name : element("a href=#p" + std::to_string(i + 1), name)) +
                              (has_file ? "<br>" + element("small class=quiet", markup_text(file)) : "");
    std::string row = element("th scope=row", all ? title : title + why) +
                      element(all ? "td class=all" : "td", show(grades[i].points));
    for (const Score& score : grades[i].scores) row += element("td", show(score.points));
    rows += element("tr", row) + "\n";
  }
  return element("div class=wide tabindex=0",
                 element("table", element("thead", element("tr", head)) + "\n" + element("tbody", rows))) +
         "\n";
}

std::string card(const RubricItem& item, const Score& score, const std::string& pages) {
  const FailedRun& failed = *score.results.first_failed;
  std::string text =
      element("h3", markup_text(item.scenario.name) + ": " + of(show(score.points), counted(item.points)) + "; " +
                        of(std::to_string(score.results.passed), sim::counted(score.results.runs, "run")) + " passed") +
      element("p", markup_text(item.scenario.description)) +
      element("p", element("b", markup_text(failed.violated)) + " with seed " + std::to_string(failed.seed) + ": " +
                       markup_text(failed.detail)) +
      element("p class=quiet", "The rule: " + markup_text(failed.rule));
  if (!score.page.empty())
    text += element("p", element("a href=\"" + in_address(pages + "/" + score.page) + "\"", "See this run"));
  return element("article", text + element("p", "To repeat it: " + element("code", markup_text(failed.repeat)))) + "\n";
}

std::string section(const Rubric& rubric, const Grade& grade, std::size_t number, const std::string& pages) {
  std::string out = element("h2 id=p" + std::to_string(number),
                            markup_text(grade.submission.name) + ": " + of(show(grade.points), show(rubric.points())));
  if (!grade.submission.problem.empty())
    return out + element("article", element("p", markup_text(grade.submission.problem))) + "\n";
  for (std::size_t i = 0; i < rubric.items.size(); ++i)
    if (grade.scores[i].results.first_failed) out += card(rubric.items[i], grade.scores[i], pages);
  return out;
}

}  // namespace

std::string grades_page(const Rubric& rubric, const std::vector<Grade>& grades,
                        const std::vector<std::string>& left_out, const std::string& pages) {
  std::string body = element("h1", "Grades by " + markup_text(rubric.file)) + table(rubric, grades);
  for (const std::string& file : left_out) body += element("p class=quiet", "No submission: " + markup_text(file));
  for (std::size_t i = 0; i < grades.size(); ++i)
    if (grades[i].points != rubric.points()) body += section(rubric, grades[i], i + 1, pages);
  return static_page("Grades", body);
}

}  // namespace tools
