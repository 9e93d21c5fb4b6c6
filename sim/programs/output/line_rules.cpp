#include "sim/programs/output/line_rules.hpp"

#include "core/base/bad_input.hpp"
#include "sim/base/text/excerpt.hpp"

namespace sim {
namespace {

constexpr const char* kAnyException = "{exception}";  // an item of `never`

// A clause that follows the name of the node.
std::string clause_on(const tools::PrintedException& exception) {
  if (!exception.is_logged) return "prints an uncaught exception: " + exception.text();
  return "has logged an exception: " + exception.text() + ". If the program handles it, remove '" + kAnyException +
         "' from the scenario's line `never:` under `observe`";
}

}  // namespace

LineRules::LineRules(const Scenario& scenario) : group_{scenario.group} {
  for (const std::string& text : scenario.observe.never) {
    if (text == kAnyException)
      exceptions_.resize(group_.size());
    else if (text.find(kAnyException) != std::string::npos)
      throw tools::BadInput(
          "observe.never: {exception} is no part of a pattern; write a list, as in ['{exception}', PANIC]");
    else
      never_.emplace_back("observe.never", text, group_);
  }
  for (const std::string& text : scenario.observe.sometimes) sometimes_.emplace_back("observe.sometimes", text, group_);
}

void LineRules::on_line(Member node, const std::string& line, core::Effects& out) {
  ++lines_;
  if (!exceptions_.empty()) forbid_exception(node, line, out);
  for (Pattern& pattern : sometimes_) pattern.matches(line, node);
  for (Pattern& pattern : never_) {
    if (!pattern.matches(line, node) || !reported_.emplace(node, pattern.text()).second) continue;
    out.fact({.kind = core::Kind::violation, .node = node},
             core::Details{.text = "never",
                           .detail = group_.members[node].name + " prints '" + tools::cut(line, 300) +
                                     "', which matches " + pattern.description(),
                           .fact = pattern.text()});
  }
}

void LineRules::forbid_exception(Member node, const std::string& line, core::Effects& out) {
  const auto found = exceptions_[node].on_line(line);
  if (!found || !reported_.emplace(node, kAnyException).second) return;
  out.fact(
      {.kind = core::Kind::violation, .node = node},
      core::Details{
          .text = "never", .detail = group_.members[node].name + " " + clause_on(*found), .fact = found->signature()});
}

void LineRules::add_accounts(std::vector<RuleAccount>& rules) const {
  if (!never_.empty() || !exceptions_.empty()) rules.push_back({"never", lines_});
  for (const Pattern& pattern : sometimes_)
    rules.push_back({std::string{kSometimes} + "'" + pattern.text() + "'", pattern.matched_lines()});
}

}  // namespace sim
