// Collects contradictions, and has the words for them.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/judge/histories/check.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/judge/verdict/note.hpp"

namespace tools {

using sim::counted;

// REQUIRES: the options outlive it.
class Contradictions {
 public:
  explicit Contradictions(const HistoryRules& options) : options_{&options} {}

  void add(const std::string& rule, std::string detail, std::vector<std::size_t> operations);
  void add_not_decided(const std::string& why);  // a clause: "no final read was answered"
  void add_untested(const std::string& what);    // no contradiction, but a note
  [[nodiscard]] bool empty() const { return kept_.empty(); }
  [[nodiscard]] const sim::Notes& notes() const { return notes_; }
  [[nodiscard]] std::vector<Contradiction> take();

  [[nodiscard]] std::string node(const Operation& operation) const;  // that was asked: "n1"
  [[nodiscard]] std::string time_text(core::Instant at) const;       // "2.310 s"

 private:
  static constexpr std::size_t kKept = 5;  // of each rule

  const HistoryRules* options_;
  std::vector<Contradiction> kept_;
  sim::Notes notes_;
  std::map<std::string, std::size_t> counts_;  // by rule
};

}  // namespace tools
