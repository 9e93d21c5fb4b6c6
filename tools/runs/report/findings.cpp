#include "tools/runs/report/findings.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text/words.hpp"
#include "sim/judge/verdict/names.hpp"
#include "tools/base/inert_text.hpp"

namespace tools {
namespace {

constexpr std::size_t kShown = 8;
constexpr std::size_t kShownOfEach = 2;  // of one invariant

bool declared(const sim::Expect& expect, const std::string& invariant) {
  const auto in = [&](const std::vector<std::string>& names) {
    return std::find(names.begin(), names.end(), invariant) != names.end();
  };
  return in(expect.violations) || in(expect.tolerated);
}

std::string violation_line(const sim::Violation& violation, bool is_declared, const Style& style) {
  const std::string mark = is_declared ? "·" : style.red("✗");
  return mark + " " + violation.invariant + " at " + sim::in_seconds(violation.at) + ": " +
         inert_text(violation.detail) + (is_declared ? " (declared by the scenario)" : "");
}

}  // namespace

std::string findings(const Result& result, const Style& style, const std::string& indent, bool details) {
  const sim::Judgement& judgement = result.outcome.judgement;
  // The further lines of a detail begin with two blanks, which is enough for a single run.
  const std::string next_line = "\n" + (indent.size() > 2 ? indent : "");
  std::string out;
  std::map<std::string, std::size_t> of_each;
  std::set<std::string> told;
  std::size_t shown = 0, repeats = 0;
  for (const sim::Violation& violation : judgement.violations) {
    if (!told.insert(violation.invariant + violation.detail).second) {
      ++repeats;
      continue;
    }
    const std::size_t nth = ++of_each[violation.invariant];
    if (nth > kShownOfEach || (shown >= kShown && (nth > 1 || judgement.events.lost == 0))) continue;
    ++shown;
    const bool is_declared = declared(result.job.scenario->expect, violation.invariant);
    out += indent + sim::replaced(violation_line(violation, is_declared, style), "\n", next_line) + "\n";
  }
  // The number of lost events says more than that of the violations. Each violated rule has had a line then.
  if (judgement.violation_count > shown + repeats && (details || judgement.events.lost == 0))
    out += indent + "… " + sim::counted(judgement.violation_count - shown - repeats, "more violation") + "\n";
  for (const sim::Expectation& expectation : judgement.expectations)
    if (!expectation.held)
      out += indent + style.red("✗") + " " + expectation.name + ": " + inert_text(expectation.detail) + "\n";
  for (const sim::Note& note : judgement.notes)
    if (note.kind == sim::Note::Kind::only_posix) out += indent + style.yellow("! " + note.text) + "\n";
  return out;
}

Finding first_finding(const Result& result) {
  const sim::Judgement& judgement = result.outcome.judgement;
  for (const sim::Violation& violation : judgement.violations)
    if (!declared(result.job.scenario->expect, violation.invariant)) return {violation.invariant, violation.detail};
  for (const sim::Expectation& expectation : judgement.expectations)
    if (!expectation.held) return {"expect " + expectation.name, expectation.detail};
  return {};
}

}  // namespace tools
