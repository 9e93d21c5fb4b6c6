// `observe.never` and `observe.sometimes`: what is said of single lines.
#pragma once

#include <set>

#include "core/step/effects.hpp"
#include "sim/base/text/exception_reader.hpp"
#include "sim/judge/verdict/rule_account.hpp"
#include "sim/programs/output/pattern.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

class LineRules {
 public:
  // Throws BadInput. REQUIRES: the scenario outlives this.
  explicit LineRules(const Scenario& scenario);

  void on_line(Member node, const std::string& line, core::Effects& out);
  void add_accounts(std::vector<RuleAccount>& rules) const;

 private:
  void forbid_exception(Member node, const std::string& line, core::Effects& out);

  const core::Config& group_;
  std::vector<Pattern> never_, sometimes_;
  std::vector<tools::ExceptionReader> exceptions_;     // by node; empty: they are allowed
  std::set<std::pair<Member, std::string>> reported_;  // with the pattern
  std::uint64_t lines_ = 0;
};

}  // namespace sim
